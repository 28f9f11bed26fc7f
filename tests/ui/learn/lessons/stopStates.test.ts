// @vitest-environment happy-dom
/**
 * At every stop of every lesson, the page has the state that the compiler checked, however the stop is reached.
 *
 * @module-tag long
 */
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { readTextFile } from '../../../../src/cli/shared/parseArguments.ts';
import { playScene } from '../../../../src/compiler/compile.ts';
import { readSource } from '../../../../src/compiler/readLessonFile.ts';
import { LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import { stopsOf } from '../../../../src/runs/index.ts';
import { digestsInline } from '../../../../src/sim/index.ts';
import { lessonPlayerOf } from '../../../../src/ui/learn/lessons/lessonPlayer.ts';
import { stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { reopenRun } from '../../../../src/ui/persistence/reopenRun.ts';
import { serializeBranch } from '../../../../src/ui/session/branches/serializeBranch.ts';
import type { Frame } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { createInlineApp } from '../tutorial/inlineApp.ts';

/** The frame, with the clients' results, and the state of each member, which is what the Store and the panels query. */
function stateOf(frame: Frame, digests: readonly string[]): object {
  // These tables are shared by all frames of a run, and hold its later events too.
  const { texts, revisions, revisionAt, changes, changesAt, stores, statuses, entryOfCall, callIndex, ...own } = frame;
  return { ...own, time: 0, digests };
}

/** By scene, in the order of its stops. */
async function checkedStates(id: string): Promise<readonly (readonly object[])[]> {
  const path = `src/lessons/sources/${id}.yaml`;
  const scenes: object[][] = [];
  for (const scene of readSource(readTextFile(path), path).scenes) {
    const states: object[] = [];
    await playScene(scene, [], {
      onStop: (player) => states.push(structuredClone(stateOf(player.currentMoment().frame, digestsInline(player.run)))),
    });
    scenes.push(states);
  }
  return scenes;
}

test.for(LESSONS.map(({ id }) => id))('every stop of %s', async (id, { signal }) => {
  const lesson = await loadLesson(id);
  const checked = await checkedStates(id);
  const steps = stepsOf(lesson).filter(({ type }) => type !== 'end');
  const app = createInlineApp(false);
  const player = lessonPlayerOf(app);
  const shown = () => player.store.getState().current;
  const currentRun = () => app.runs.getState().run;
  let nowMs = 0;

  async function expectChecked(run: Run, step: number, route: string): Promise<void> {
    const { scene = 0, at } = steps[step] ?? {};
    const stop = stopsOf(lesson.scenes[scene]?.marks ?? []).findIndex((each) => each.at === at);
    await run.whenIdle();
    const state = stateOf(run.publishedFrame(), await run.query('digests', run.playhead() + 1));
    const [expected, message] = [checked[scene]?.[stop], `step ${step}, by ${route}`];
    expect(run.playhead(), message).toBe(at);
    // `toEqual` is much slower, but describes the difference.
    if (!isDeepStrictEqual(state, expected)) expect(state, message).toEqual(expected);
  }

  async function arrive(step: number, route: string): Promise<void> {
    while (shown()?.where !== 'step' || shown()?.at !== step) {
      signal.throwIfAborted();
      const run = currentRun();
      if (run.state().playing && route === 'playing') {
        run.setSpeed(10);
        nowMs += 100;
        run.passTime(nowMs);
      } else if (run.state().playing) player.next();
      await setImmediate();
    }
    await expectChecked(currentRun(), step, route);
  }

  for (const route of ['playing', 'skipping']) {
    await player.open(id);
    for (const [step, { type }] of steps.entries()) {
      await arrive(step, route);
      if (route === 'playing') {
        const { run } = reopenRun(serializeBranch(currentRun(), undefined));
        await expectChecked(run, step, 'reloading').finally(run.dispose);
      }
      if (type === 'ask') player.choose(0);
      else if (step < steps.length - 1) player.next();
    }
  }
  for (let step = steps.length - 2; step >= 0; step--) {
    player.back();
    await arrive(step, 'Back');
  }
});
