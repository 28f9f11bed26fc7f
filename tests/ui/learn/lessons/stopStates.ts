/** Compares the page's state at a lesson's stop with the state that the compiler checked there. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { readTextFile } from '../../../../src/cli/shared/readInputFiles.ts';
import { playScene } from '../../../../src/compiler/compile.ts';
import { readSource } from '../../../../src/compiler/readLessonFile.ts';
import type { Lesson } from '../../../../src/lessons/index.ts';
import { stopsOf } from '../../../../src/runs/index.ts';
import { digestsInline } from '../../../../src/sim/index.ts';
import { stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import type { Frame } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';

/** The frame, with the clients' results, and the state of each member, which is what the Store and the panels query. */
function stateOf(frame: Frame, digests: readonly string[]): object {
  // These tables are shared by all frames of a run, and hold its later events too.
  const { texts, revisions, revisionAt, changes, changesAt, stores, statuses, entryOfCall, callIndex, phaseTable, ...own } = frame;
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

/** Plays the lesson's source, and returns the check. Its `route` says how the step was reached. */
export async function createStateCheck(lesson: Lesson) {
  const checked = await checkedStates(lesson.id);
  const steps = stepsOf(lesson);
  return async (run: Run, step: number, route: string): Promise<void> => {
    const { type, scene = 0, at } = steps[step] ?? {};
    if (type === 'end') return;
    const stop = stopsOf(lesson.scenes[scene]?.marks ?? []).findIndex((each) => each.at === at);
    await run.whenIdle();
    // A reloaded run is at live, so its members can answer. Its historian would first replay the whole run.
    const digests = await (route === 'reloading' && run.state().atLive ? run.digests() : run.query('digests', run.playhead() + 1));
    const state = stateOf(run.publishedFrame(), digests);
    const expected = checked[scene]?.[stop];
    const message = `step ${step}, by ${route}`;
    expect(run.playhead(), message).toBe(at);
    // `toEqual` is much slower, but describes the difference.
    if (!isDeepStrictEqual(state, expected)) expect(state, message).toEqual(expected);
  };
}
