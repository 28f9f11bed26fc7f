// @vitest-environment happy-dom
/** Pending faults in the drawn frame, the held clock, and Again, with the page's consoles and simulated animation frames. */
import { describe, expect, it, vi } from 'vitest';
import { freshScenario, MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { sendEntry } from '../../../src/ui/core/actions/sendEntry.ts';
import { createAppServices } from '../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { changeRowsOf } from '../../../src/view/index.ts';
import { openInlineRun } from '../../ui/inlineRun.ts';
import { consolesOf } from '../../ui/learn/tutorial/inlineApp.ts';

function open() {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const run = openInlineRun(freshScenario(5, 1), [], 4 * SECOND, { actsAtOnce: false });
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const { submit, shell } = consolesOf(app).getState();
  let nowMs = 0;
  /** Animates for this many real seconds, or until playback pauses. Returns the speed of each frame. */
  async function animate(seconds: number): Promise<number[]> {
    const speeds: number[] = [];
    while (speeds.length < seconds * 20 && run.state().playing) {
      while (shell(1)?.isBusy()) await new Promise((resolve) => setImmediate(resolve));
      nowMs += 50;
      run.animate(nowMs);
      speeds.push(run.state().factor);
    }
    return speeds;
  }
  return { app, run, submit, animate, leader: run.frame().lastLeader };
}

describe('while paused', () => {
  it('a crash is drawn and published, but is in neither the frame nor the journal, and Undo withdraws it', () => {
    const { app, run, leader } = open();
    const healths = () => [run.frame(), run.drawnFrame(), run.publishedFrame()].map(({ members }) => members[leader - 1]?.health);
    app.actions.stop(leader);
    expect(healths()).toEqual(['up', 'stopped', 'stopped']);
    run.seek(3.9 * SECOND);
    expect(healths()).toEqual(['up', 'up', 'up']);
    run.backToLive();
    expect(healths()).toEqual(['up', 'stopped', 'stopped']);
    app.actions.undo();
    expect(healths()).toEqual(['up', 'up', 'up']);
    expect(run.journal()).toEqual([]);
  });

  it.each(['stop', 'pause', 'isolate'] as const)('Put a key avoids the console’s member after %s', (fault) => {
    const { app, run, leader } = open();
    const member = (leader % 5) + 1;
    const submit = vi.fn();
    app.pageState.getState().setPrompt({ focus() {}, fill() {}, clearAll: () => undefined, activateIdle: () => member, submit });
    app.actions[fault](member);
    app.actions.putNext();
    expect(run.journal()).toEqual([]);
    expect(submit.mock.lastCall?.[0]).toMatch(`--endpoints=n${leader}:2379 put`);
  });

  it('Crash all and Start all are one step each, and skip the members that need none', () => {
    const { app, run } = open();
    const waiting = () =>
      run
        .state()
        .waiting.map((action) => ('member' in action ? `${action.type[0]}${action.member}` : ''))
        .join(' ');
    app.actions.stop(2);
    app.actions.crashAll();
    app.actions.start(3);
    app.actions.startAll();
    expect(waiting()).toBe('c2 c1 c3 c4 c5 r3 r1 r2 r4 r5');
    for (let i = 0; i < 3; i++) app.actions.undo();
    expect(waiting()).toBe('c2');
  });

  it('a start waits for Play', () => {
    const { app, run } = open();
    app.actions.stop(2);
    app.actions.start(2);
    expect(run.drawnFrame().members[1]?.health).toBe('stopped');
  });
});

it('a held clock stands still at a fixed speed, and runs its faults afterwards', async () => {
  const { app, run, animate } = open();
  run.setSpeed(1);
  run.play();
  run.holdClock(true);
  app.actions.stop(2);
  await animate(1);
  expect([run.live(), run.journal(), run.publishedFrame().members[1]?.health]).toEqual([4 * SECOND, [], 'stopped']);
  run.holdClock(false);
  await animate(1);
  expect(run.journal()).toMatchObject([{ at: 4 * SECOND, action: { type: 'crash' } }]);
  expect(run.live()).toBeGreaterThan(4.9 * SECOND);
});

describe('Again', () => {
  it('replays a put at half the automatic speed, pauses at live, and repeats', async () => {
    const { run, submit, animate } = open();
    expect(run.replayLastAction()).toBe(false);
    run.setSpeed(1);
    run.play();
    submit(1, 'put a 1');
    await animate(0.3);
    run.pause();
    const live = run.live();
    const from = (run.journal()[0]?.at ?? 0) - run.frame().timing.slowestStep;
    for (let i = 0; i < 2; i++) {
      run.replayLastAction();
      await animate(0.5);
      run.replayLastAction();
      expect(run.playhead()).toBe(from);
      const speeds = await animate(30);
      expect(Math.min(...speeds)).toBe(1 / 100);
      expect([run.playhead(), run.live()]).toEqual([live, live]);
      expect(run.state()).toMatchObject({ playing: false, atLive: true, speed: 1, factor: 1 });
    }
  });

  it('plays on at the chosen speed if the run was playing, also after a second press', async () => {
    const { run, submit, animate } = open();
    run.setSpeed(1);
    run.play();
    submit(1, 'put a 1');
    await animate(0.3);
    const live = run.live();
    run.replayLastAction();
    await animate(0.5);
    run.pause();
    run.replayLastAction();
    await animate(10);
    expect(run.state()).toMatchObject({ playing: true, atLive: true, factor: 1 });
    expect(run.live()).toBeGreaterThan(live + SECOND);
  });

  it.each([true, false])('is left by Back to live with playing: %s, as before', async (isPlaying) => {
    const { app, run, animate } = open();
    run.play();
    app.actions.stop(2);
    await animate(1);
    if (!isPlaying) run.pause();
    run.replayLastAction();
    run.backToLive();
    expect(run.state()).toMatchObject({ playing: isPlaying, atLive: true });
  });

  it('sends the actions that a held clock has kept waiting', async () => {
    const { app, run, animate } = open();
    run.play();
    app.actions.stop(2);
    await animate(1);
    run.holdClock(true);
    app.actions.stop(3);
    run.replayLastAction();
    await animate(10);
    expect(run.journal()).toHaveLength(2);
  });

  /** A put, and a few steps later two faults at one instant; then a minute of playback. */
  async function stage() {
    const page = open();
    const { app, run, submit, animate, leader } = page;
    submit(1, 'put a 1');
    await sendEntry(run);
    app.actions.stop(leader);
    app.actions.inject({ type: 'timeoutFirst', member: (leader % 5) + 1 });
    run.setSpeed(10);
    run.play();
    await animate(6);
    run.pause();
    return page;
  }

  it('covers one pause, gives each row of the list a second, and shortens the waits', async () => {
    const { run, animate } = await stage();
    const rowsOf = () => changeRowsOf(run.publishedFrame()).rows.filter(({ at }) => at >= 4 * SECOND);
    const times = [...new Set(rowsOf().map(({ at }) => at))];
    expect(times.length).toBeGreaterThan(3);
    run.replayLastAction();
    const frames = [];
    for (; run.state().playing; await animate(0.05))
      frames.push({
        actions: rowsOf().filter(({ type }) => type === 'action').length,
        at: times.findLast((at) => at <= run.playhead()),
      });
    for (const count of [0, 1, 2, 3]) expect(frames.filter(({ actions }) => actions === count).length).toBeGreaterThanOrEqual(20);
    for (const time of times) expect(frames.filter(({ at }) => at === time).length).toBeGreaterThanOrEqual(20);
    expect(frames.length / 20).toBeLessThan(25);
  });

  it('paused between the faults of one instant, goes on to that instant', async () => {
    const { run, animate, leader } = await stage();
    const healths = () => [run.drawnFrame(), run.frame()].map(({ members }) => members[leader - 1]?.health);
    run.replayLastAction();
    while (healths()[0] === 'up') await animate(0.05);
    expect(healths()).toEqual(['stopped', 'up']);
    run.pause();
    expect(healths()).toEqual(['stopped', 'stopped']);
  });

  it('leaves out an earlier pause', async () => {
    const { app, run, animate, leader } = await stage();
    run.pause();
    const at = run.live();
    app.actions.start(leader);
    run.play();
    await animate(0.2);
    run.replayLastAction();
    expect(run.playhead()).toBe(at - run.frame().timing.slowestStep);
  });

  it('ends where the playhead was in the past', async () => {
    const { app, run, animate } = open();
    run.play();
    app.actions.stop(2);
    await run.advanceTo(5 * SECOND);
    run.seek(4_050 * MILLISECOND);
    run.replayLastAction();
    await animate(30);
    expect([run.playhead(), run.state().playing]).toEqual([4_050 * MILLISECOND, false]);
  });

  it("goes to a lock's first request, past its keep-alives, the workload and chaos", async () => {
    const { run, submit, animate } = open();
    run.setSpeed(1);
    run.play();
    submit(1, 'lock --ttl 3 job');
    await animate(1);
    run.act({ type: 'workload', rate: 1, reads: 0, keys: 1 });
    run.schedule([{ at: 6 * SECOND, action: { type: 'crash', member: 5 } }]);
    await animate(3);
    const journal = run.journal();
    expect(journal.map(({ action }) => (action.type === 'call' ? action.request.type : action.type))).toEqual(
      expect.arrayContaining(['leaseGrant', 'txn', 'leaseKeepAlive', 'workload', 'crash']),
    );
    run.replayLastAction();
    expect(run.playhead()).toBe((journal[0]?.at ?? 0) - run.frame().timing.slowestStep);
  });
});
