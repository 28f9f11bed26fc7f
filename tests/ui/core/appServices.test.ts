// @vitest-environment happy-dom
/**
 * The app's core services: the frame scheduler, settings, actions with undo, replacing the run, keyboard shortcuts, the action
 * bar's order and colour mixing.
 */

import { describe, expect, it, vi } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { loadDrill, playingChallenge } from '../../../src/lessons/index.ts';
import { createAppActions } from '../../../src/ui/core/actions/appActions.ts';
import { createAppServices } from '../../../src/ui/core/appContext.tsx';
import { handleShortcut } from '../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { createScheduler, type FrameSource } from '../../../src/ui/core/rendering/frameScheduler.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { mixColours } from '../../../src/ui/core/theme/cssTokens.ts';
import { WEB_STORAGE } from '../../../src/ui/persistence/storage.ts';
import { actionBarItems, placeActions } from '../../../src/ui/regions/headline/actionBarItems.ts';
import { replaceRun, resetCluster, swapRuns } from '../../../src/ui/session/replaceRun.ts';
import type { Action, Run } from '../../../src/workers/index.ts';
import { createSceneRun, type Scene } from '../inlineRun.ts';
import { stubWebStorage } from '../persistence/stubWebStorage.ts';

/** Animation frames driven by the test. A sleep ends after the next frame. */
function manualFrames(): FrameSource & { run(count: number): number; sleeps(): number } {
  let pending: ((nowMs: number) => void) | undefined;
  let now = 0;
  let sleeps = 0;
  return {
    request: (callback) => {
      pending = callback;
      return 1;
    },
    cancel: () => {
      pending = undefined;
    },
    sleep: (callback) => {
      pending = () => {
        sleeps++;
        callback();
      };
      return 2;
    },
    cancelSleep: () => {
      pending = undefined;
    },
    sleeps: () => sleeps,
    run(count) {
      let done = 0;
      for (; done < count && pending !== undefined; done++) {
        const callback = pending;
        pending = undefined;
        now += 16;
        callback(now);
      }
      return done;
    },
  };
}

function appOf(scene: Scene, playing = true) {
  const run = createSceneRun(scene);
  if (playing) run.play();
  const appliedActions: Action[] = [];
  const watched: Run = { ...run, actAll: (actions) => run.actAll(actions) && appliedActions.push(...actions) > 0 };
  const app = createAppServices(document.documentElement, createSettings(undefined), watched, () => createSceneRun('open'));
  return { app, run: watched, acted: appliedActions };
}

describe('scheduler', () => {
  it('requests no frame while the run is paused and nothing is dirty', { tags: 'long' }, () => {
    const frames = manualFrames();
    const scheduler = createScheduler(frames);
    const paint = vi.fn();
    scheduler.register(paint);
    scheduler.attach(createSceneRun('open'));
    expect(frames.run(1000)).toBeLessThan(100); // lingers for less than a second, then goes idle
    expect(paint).toHaveBeenCalledTimes(1);
    scheduler.invalidate();
    frames.run(1000);
    expect(paint).toHaveBeenCalledTimes(2);
  });

  it('paints each frame while the run plays, and stops with it', { tags: 'long' }, () => {
    const frames = manualFrames();
    const scheduler = createScheduler(frames);
    const run = createSceneRun('open');
    scheduler.attach(run);
    const paint = vi.fn();
    const stop = scheduler.register(paint, 'frame');
    run.play();
    expect(frames.run(60)).toBe(60);
    expect(paint.mock.calls.length).toBeGreaterThanOrEqual(59);
    stop();
    const before = paint.mock.calls.length;
    frames.run(10);
    expect(paint).toHaveBeenCalledTimes(before);
  });
});

describe('paint rates', () => {
  it('let the loop sleep every second frame, unless a frame was published, a painter needs every frame or something was invalidated', {
    tags: 'long',
  }, () => {
    const frames = manualFrames();
    const scheduler = createScheduler(frames);
    const run = createSceneRun('open');
    scheduler.attach(run);
    const paint = vi.fn();
    scheduler.register(paint, 'second');
    run.play();
    while (frames.sleeps() === 0) frames.run(1);
    const before = { sleeps: frames.sleeps(), painted: paint.mock.calls.length };
    let publishCount = 0;
    for (let i = 0; i < 30; i++) {
      const { revision } = run.state();
      frames.run(1);
      if (run.state().revision === revision) frames.run(1);
      else publishCount++;
    }
    expect(publishCount).toBeGreaterThan(0);
    expect(frames.sleeps() - before.sleeps).toBe(30 - publishCount);
    expect(paint.mock.calls.length - before.painted).toBe(30);
    const sleepCount = frames.sleeps();
    scheduler.invalidate();
    frames.run(1);
    expect(frames.sleeps()).toBe(sleepCount);
    scheduler.register(() => undefined, 'frame');
    frames.run(60);
    expect(frames.sleeps() - sleepCount).toBeLessThan(2);
  });

  it('call painters every second frame or in the frame of each publish tick, and all of them when invalidated or paused', {
    tags: 'long',
  }, () => {
    const frames = manualFrames();
    const scheduler = createScheduler(frames);
    const run = createSceneRun('open');
    scheduler.attach(run);
    let painted: string[] = [];
    scheduler.register(() => undefined, 'frame');
    scheduler.register(() => painted.push('second'), 'second');
    scheduler.register(() => painted.push('publish'), 'publish');
    run.setSpeed(1 / 50); // the automatic speed would rest at the commit
    run.play();
    frames.run(1);
    let ticks = run.publishTicks();
    const turns = Array.from({ length: 60 }, () => {
      painted = [];
      frames.run(1);
      const isTick = run.publishTicks() !== ticks;
      ticks = run.publishTicks();
      return { painted, isTick };
    });
    expect(turns.filter(({ painted }) => painted.includes('second'))).toHaveLength(30);
    expect(turns.filter(({ isTick }) => isTick).length).toBeGreaterThan(5);
    for (const turn of turns) expect(turn.painted.includes('publish')).toBe(turn.isTick);
    for (const requestPaint of [() => scheduler.invalidate(), () => scheduler.invalidate(), () => run.pause()]) {
      painted = [];
      requestPaint();
      frames.run(1);
      expect(painted).toEqual(['second', 'publish']);
    }
  });
});

describe('settings', () => {
  it('are persisted, and count the visits', () => {
    stubWebStorage('localStorage');
    const first = createSettings(WEB_STORAGE.settings).getState();
    first.setTheme('black');
    first.setPresentationMode(true);
    first.resize('column', 500);
    first.resize('console', 300);
    first.resize('console', undefined);
    const again = createSettings(WEB_STORAGE.settings).getState();
    expect([again.theme, again.isPresentationMode, again.visits, again.sizes]).toEqual(['black', true, 2, { column: 500 }]);
  });

  it('ignore invalid stored fields', () => {
    const invalid = {
      read: () => ({ theme: 7, hall: 1, visits: -1, chipsDone: ['x', 'cut'], sizes: { column: 'wide', stage: 9, console: 400 } }),
      write: () => undefined,
    };
    expect(createSettings(invalid).getState()).toMatchObject({
      theme: 'system',
      isPresentationMode: false,
      visits: 1,
      completedHints: ['cut'],
      sizes: { console: 400 },
    });
  });
});

describe('actions', () => {
  it('offer their inverse as Undo', { tags: 'long' }, () => {
    const { app, acted } = appOf('open');
    app.actions.stop(1);
    app.toasts.getState().current?.undo?.();
    app.actions.cutLink(2, 3);
    app.toasts.getState().current?.undo?.();
    expect(acted.map((action) => action.type)).toEqual(['crash', 'restart', 'cut', 'heal']);
    expect(acted[2]).toMatchObject({
      cause: 'hand',
      links: [
        [2, 3],
        [3, 2],
      ],
    });
  });

  it('pause and resume a member', { tags: 'long' }, () => {
    const { app, acted } = appOf('open');
    app.actions.pause(3);
    expect(app.toasts.getState().current?.text(ENGLISH)).toBe('n3 paused');
    app.toasts.getState().current?.undo?.();
    expect(app.toasts.getState().current?.text(ENGLISH)).toBe('Undone: n3 paused. Changes made in the meantime remain.');
    app.actions.resume(3);
    app.actions.undo();
    expect(acted.map((action) => action.type)).toEqual(['pause', 'resume', 'resume', 'pause']);
  });

  it('slow a link in both directions, and restore it', { tags: 'long' }, () => {
    const { app, acted } = appOf('open');
    const links = [
      [2, 3],
      [3, 2],
    ];
    app.actions.slowLink(2, 3);
    expect(app.toasts.getState().current?.text(ENGLISH)).toBe('Latency set to 200 ms on the link between n2 and n3');
    app.toasts.getState().current?.undo?.();
    expect(acted).toEqual([
      { type: 'slow', links, latency: 200_000 },
      { type: 'slow', links },
    ]);
  });

  it('are undone one by one, each once, except requests in the log', { tags: 'long' }, () => {
    const { app, run, acted } = appOf('open');
    const shownText = () => app.toasts.getState().current?.text(ENGLISH);
    app.actions.stop(1);
    app.actions.cutLink(2, 3);
    app.actions.stop(4);
    app.toasts.getState().current?.undo?.();
    app.actions.undo();
    expect(shownText()).toBe('Undone: Cut the link between n2 and n3. Dropped messages are not recovered.');
    app.actions.undo();
    expect(acted.map((action) => action.type)).toEqual(['crash', 'cut', 'crash', 'restart', 'heal', 'restart']);
    app.pageState
      .getState()
      .setPrompt({ focus: () => undefined, clearAll: () => undefined, activateIdle: () => 1, submit: () => undefined });
    app.actions.putNext();
    app.actions.undo();
    expect(shownText()).toBe('Cannot undo: put color blue. It stays in the Raft log.');
    app.actions.undo();
    expect(shownText()).toBe('Nothing to undo');
    // Another cluster's actions can be undone only when it is current again.
    app.actions.stop(5);
    resetCluster(app, 3);
    app.actions.undo();
    expect(app.runs.getState().run).toBe(run);
    app.actions.undo();
    expect(acted.at(-1)).toEqual({ type: 'restart', member: 5 });
  });

  it('cancel a pending change to a link while paused', { tags: 'long' }, () => {
    const { app, run } = appOf('open', false);
    const waiting = () => run.state().waiting.map((action) => action.type === 'cut' && action.links);
    app.actions.cutLink(2, 3);
    app.actions.cutLink(2, 3, true);
    expect(waiting()).toEqual([[[2, 3]]]);
    app.actions.healLink(2, 3);
    expect(waiting()).toEqual([]);
    app.actions.undo();
    expect(app.toasts.getState().current?.text(ENGLISH)).toBe('Nothing to undo');
  });

  it('heal a wall, and build the same wall again', { tags: 'long' }, () => {
    const { app, run, acted } = appOf('partition');
    const [wall] = run.frame().walls;
    app.actions.healAll();
    app.toasts.getState().current?.undo?.();
    expect(acted[1]).toMatchObject({ type: 'cut', cause: 'wall:1', wall: wall?.line });
    expect(run.frame().walls).toHaveLength(1);
    expect(run.frame().islands).toHaveLength(2);
  });

  it('announce a paused Undo as done only once it has run', { tags: 'long' }, () => {
    const { app, run } = appOf('open', false);
    const shownText = () => app.toasts.getState().current?.text(ENGLISH);
    app.actions.stop(1);
    run.play();
    run.pause();
    app.actions.undo();
    expect(shownText()).toBe(ENGLISH.chrome.undoOnPlay);
    run.play();
    expect(shownText()).toMatch(/^Undone: /);
  });

  it('announce a pending fault as done, and a pending start as waiting until it has run', { tags: 'long' }, () => {
    const { app, run } = appOf('open', false);
    const shownText = () => app.toasts.getState().current?.text(ENGLISH);
    app.actions.cutLink(2, 3);
    expect(shownText()).toBe('Cut the link between n2 and n3');
    app.actions.stop(1);
    app.actions.start(1);
    expect(shownText()).toBe('Waits for Play: Starting n1');
    run.play();
    expect(shownText()).toBe('Starting n1');
    expect(app.toasts.getState().current?.undo).toBeDefined();
    // A dismissed toast does not come back.
    run.pause();
    app.actions.start(1);
    app.toasts.getState().dismiss(app.toasts.getState().current?.id ?? 0);
    run.play();
    expect(shownText()).toBeUndefined();
  });

  it('report what a line has cut: only a partition creates a wall', { tags: 'long' }, () => {
    const { app, acted } = appOf('open');
    const shownText = () => app.toasts.getState().current?.text(ENGLISH);
    const line = { x1: 0.3, y1: 0, x2: 0.4, y2: 1 };
    const across = (...pairs: readonly (readonly [number, number])[]) =>
      app.actions.buildWall({ line, links: pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]) });
    across([1, 3]);
    expect(shownText()).toBe('Cut the link between n1 and n3');
    expect(acted.at(-1)).toMatchObject({ type: 'cut', cause: 'hand' });
    across([1, 3]);
    expect(shownText()).toBe('No link was cut: the line crosses no connected link');
    across([1, 3], [1, 2], [1, 4]);
    expect(shownText()).toBe('Cut two links');
    expect(acted).toHaveLength(2);
    // The last link to the other members.
    across([1, 5]);
    expect(shownText()).toBe('Network partitioned');
    expect(acted.at(-1)).toMatchObject({ type: 'cut', cause: 'wall:1', wall: line });
  });

  it('move a wall without letting anything through, and back', () => {
    const { app, run, acted } = appOf('partition');
    const [wall] = run.frame().walls;
    if (wall === undefined) throw new Error('there is a wall');
    const plan = { line: { x1: 0.1, y1: 0, x2: 0.2, y2: 1 }, links: wall.links.slice(2) };
    app.actions.moveWall(wall.links, plan);
    const cause = `wall:${wall.id + 1}`;
    expect(acted).toMatchObject([
      { type: 'cut', cause, links: plan.links, wall: plan.line },
      { type: 'heal', cause: `wall:${wall.id}`, links: wall.links },
    ]);
    app.toasts.getState().current?.undo?.();
    expect(acted.slice(2)).toMatchObject([
      { type: 'cut', cause: `wall:${wall.id}`, links: wall.links, wall: wall.line },
      { type: 'heal', cause, links: plan.links },
    ]);
  });

  it('start a branch when performed in the past', () => {
    const { app, run, acted } = appOf('past', false);
    const pendingActions: (() => void)[] = [];
    const actions = createAppActions({ ...app, runInNewBranch: (act) => pendingActions.push(act) });
    actions.stop(1);
    expect([acted, pendingActions.length]).toEqual([[], 1]);
    run.backToLive();
    pendingActions[0]?.();
    expect(acted).toEqual([{ type: 'crash', member: 1 }]);
  });

  it('put a value that the key does not have', () => {
    const { app } = appOf('open');
    const lines: string[] = [];
    app.pageState
      .getState()
      .setPrompt({ focus: () => undefined, clearAll: () => undefined, activateIdle: () => 1, submit: (line) => lines.push(line) });
    app.actions.putNext();
    expect(lines).toEqual(['put color blue']); // green is in flight
  });

  it('go to a member that can answer, named by --endpoints', () => {
    const { app, run } = appOf('open');
    const lines: string[] = [];
    app.pageState
      .getState()
      .setPrompt({ focus: () => undefined, clearAll: () => undefined, activateIdle: () => 2, submit: (line) => lines.push(line) });
    const leader = run.frame().members.find((member) => member.role === 'leader')?.name;
    app.actions.stop(2);
    app.actions.putNext();
    app.actions.runCommand('lease grant 60');
    app.actions.start(2);
    app.actions.runCommand('lease grant 60');
    expect(lines).toEqual([
      `--endpoints=${leader}:2379 put color blue`,
      `--endpoints=${leader}:2379 lease grant 60`,
      'lease grant 60',
    ]);
  });
});

describe('replacing the cluster', () => {
  it('removes the toast of an action on the old cluster', () => {
    const app = createAppServices(document.documentElement, createSettings(undefined), createSceneRun('single'), () =>
      createSceneRun('single'),
    );
    app.toasts.getState().show({ text: () => 'Undone', undo: undefined, tone: 'done' });
    replaceRun(app, { run: createSceneRun('single') });
    expect(app.toasts.getState().current).toBeUndefined();
  });

  it('keeps the previous run for going back, and disposes of older ones', { tags: 'long' }, () => {
    const ended: Run[] = [];
    const start = (): Run => {
      const run: Run = { ...createSceneRun('open'), dispose: () => void ended.push(run) };
      return run;
    };
    const app = createAppServices(document.documentElement, createSettings(undefined), start(), start);
    const now = () => app.runs.getState();
    const first = now().run;
    first.play();
    swapRuns(app); // there is no previous run
    expect(now().clusterKey).toBe(1);
    resetCluster(app, 3);
    expect(now()).toMatchObject({ clusterKey: 2, previousRun: first });
    expect(first.state().playing).toBe(false);
    swapRuns(app);
    expect(now().run).toBe(first);
    expect(first.state().playing).toBe(true);
    expect(ended).toEqual([]);
    // Swapping is repeatable; a third cluster disposes of the previous run.
    swapRuns(app);
    resetCluster(app, 5);
    expect(ended).toEqual([first]);
    replaceRun(app, { run: start(), disposesPrevious: true });
    expect([ended.length, now().previousRun]).toEqual([3, undefined]);
  });

  it('offers Undo in a toast, and clears the selection', { tags: 'long' }, () => {
    const { app, run } = appOf('open');
    app.selection.getState().select({ type: 'member', member: 2 });
    app.stageTool.getState().enter('cut');
    app.arrangement.dispatch({ type: 'set', panelMember: 4 });
    resetCluster(app, 3);
    expect(app.runs.getState().run).not.toBe(run);
    expect(app.selection.getState().selected).toBeUndefined();
    expect(app.stageTool.getState().mode).toBe('none');
    expect(app.arrangement.getState().panelMember).toBe(0);
    app.toasts.getState().current?.undo?.();
    expect(app.runs.getState().run).toBe(run);
  });
});

describe('keyboard shortcuts', () => {
  const key = (name: string, target: Element = document.body) => ({
    key: name,
    target,
    shiftKey: false,
    ctrlKey: false,
    metaKey: false,
    altKey: false,
  });

  it('play, step, go back and return', async () => {
    const { app, run } = appOf('open', false);
    expect(handleShortcut(app, key(' '))).toBe(true);
    expect(run.state().playing).toBe(true);
    handleShortcut(app, key('ArrowLeft'));
    await expect.poll(() => run.state()).toMatchObject({ playing: false, atLive: false });
    handleShortcut(app, key('l'));
    expect(run.state().atLive).toBe(true);
  });

  it('undo, but not in a field where something is typed', () => {
    const { app, run } = appOf('open', false);
    app.actions.stop(1);
    const input = document.body.appendChild(document.createElement('input'));
    input.value = 'put';
    expect(handleShortcut(app, { ...key('z', input), ctrlKey: true })).toBe(false);
    expect(run.state().waiting).toHaveLength(1);
    input.value = '';
    expect(handleShortcut(app, { ...key('z', input), ctrlKey: true })).toBe(true);
    expect(run.state().waiting).toEqual([]);
    input.remove();
  });

  it('cancel the stage tool first, then the selection', () => {
    const { app } = appOf('open', false);
    app.selection.getState().select({ type: 'member', member: 2 });
    app.stageTool.getState().enter('cut');
    handleShortcut(app, key('Escape'));
    expect(app.stageTool.getState().mode).toBe('none');
    expect(app.selection.getState().selected).toBeDefined();
    handleShortcut(app, key('Escape'));
    expect(app.selection.getState().selected).toBeUndefined();
  });

  it('return to live: at once from the timeline, otherwise after closing the panels', () => {
    const { app, run } = appOf('open', false);
    const timeline = document.body.appendChild(document.createElement('footer'));
    timeline.dataset.region = 'timeline';
    run.seek(run.live() - 1_000);
    app.arrangement.dispatch({ type: 'togglePanel', panel: 'memberLog' });
    handleShortcut(app, key('Escape', timeline));
    expect([run.state().atLive, app.arrangement.getState().panels.length]).toEqual([true, 1]);
    run.seek(run.live() - 1_000);
    handleShortcut(app, key('Escape'));
    expect([run.state().atLive, app.arrangement.getState().panels.length]).toEqual([false, 0]);
    handleShortcut(app, key('Escape'));
    expect(run.state().atLive).toBe(true);
    timeline.remove();
  });

  it('belong to a field that has the focus', () => {
    const { app, run } = appOf('open', false);
    const input = document.body.appendChild(document.createElement('input'));
    expect([' ', 'l', '/', '?', 'ArrowLeft'].map((name) => handleShortcut(app, key(name, input)))).toEqual(Array(5).fill(false));
    expect(run.state().playing).toBe(false);
    input.remove();
  });
});

describe('action bar items', () => {
  const placesIn = (scene: Scene) => placeActions(actionBarItems(createSceneRun(scene).frame()));
  const namesIn = (scene: Scene) => placesIn(scene).permanent.map(({ type, obstacle }) => (obstacle ? `(${type})` : type));

  it('keep their places, and are disabled while they do not apply', { tags: 'long' }, () => {
    expect(namesIn('open')).toEqual(['stop', 'cut', 'split', 'put']);
    expect(namesIn('partition')).toEqual(['stop', 'cut', 'heal', 'put']);
    expect(namesIn('noquorum')).toEqual(['(stop)', 'cut', 'split', 'put']);
    expect(namesIn('single')).toEqual(['stop', '(cut)', '(split)', 'put']);
  });

  it('restart the member that crashed last, and crash the later of two leaders', { tags: 'long' }, () => {
    expect(placesIn('noquorum').starts).toMatchObject([{ type: 'start', name: 'n1' }, { type: 'startAll' }]);
    expect(placesIn('partition').permanent[0]).toMatchObject({ type: 'stop', member: 4 });
  });

  it('offer Heal partition as a follow-up where a challenge leaves out Partition', { tags: 'long' }, () => {
    const items = actionBarItems(createSceneRun('partition').frame());
    expect(placeActions(items).other).toBeUndefined();
    expect(placeActions(items.filter(({ type }) => type !== 'split')).other).toMatchObject({ type: 'heal' });
  });
});

describe('tokens', () => {
  it('mix colours as CSS does', () => {
    expect(mixColours('#ff0000', '#ffffff', 0.5)).toBe('#ff8080');
    expect(mixColours('#3355c4', '#ffffff', 0)).toBe('#ffffff');
    expect(mixColours('#f00', '#fff', 0.5)).toBe('#ff8080'); // the minifier shortens colours
  });
});

it('in a manual challenge, starts a member at the prompt, also for Undo', async () => {
  const { app, run, acted } = appOf('open');
  const { challenge } = playingChallenge({ ...(await loadDrill('wipedMember')).challenge, manual: true });
  run.setAnnotations({ ...run.state().annotations, challenge });
  const submit = vi.fn();
  const split = { isOn: () => false, toggle() {} };
  app.pageState
    .getState()
    .setPrompt({ submit, split, clearAll: () => undefined, activateIdle: () => 1, focus() {}, fill() {}, follow() {} });
  app.actions.stop(2);
  app.toasts.getState().current?.undo?.();
  app.actions.inject({ type: 'forceNewCluster', member: 2 });
  expect(acted).toEqual([{ type: 'crash', member: 2 }]);
  expect(submit.mock.calls).toEqual([['fault start 2'], ['fault start 2 --force-new-cluster']]);
  app.pageState.getState().setPrompt(undefined);
  app.actions.start(2);
  expect(app.toasts.getState().current?.text(ENGLISH)).toContain('use the console: fault start 2');
});
