/** Opens a lesson scene at a given time, and recognizes whether a stored run is still that scene. Pure. */
import { deepEqual } from '../../../../base/index.ts';
import { playingChallenge } from '../../../../lessons/index.ts';
import type { ExampleCalls, JournalEntry, Run, SavedRun } from '../../../../workers/index.ts';
import { withoutTexts } from './assignedLesson.ts';
import { type LessonState, sceneOf } from './lessonState.ts';

/** A scene up to some time. Its later journal entries are scheduled, and run when playback reaches them. */
interface OpenedScene {
  readonly run: SavedRun;
  readonly examples: ExampleCalls;
}

/** @param at virtual µs */
export function sceneUpTo(scene: SavedRun, at: number): OpenedScene {
  return {
    run: {
      ...scene,
      journal: scene.journal.filter((entry) => entry.at < at),
      end: at,
      place: { at, isPlaying: false },
      digests: [],
    },
    examples: { exampleCalls: 0, planned: scene.journal.filter((entry) => entry.at >= at) },
  };
}

/** The run for a position. @param playsLeadIn a scene opens before its first step, and plays up to it */
export function runAt(state: LessonState, playsLeadIn: boolean): (Partial<OpenedScene> & Pick<OpenedScene, 'run'>) | undefined {
  const { lesson, assigned, steps, at, where } = state;
  if (where === 'challenge') return lesson.challenge && { run: playingChallenge(lesson.challenge) };
  const step = steps[at];
  const scene = sceneOf(state);
  if (step === undefined || scene === undefined) return undefined;
  const from = playsLeadIn && steps[at - 1]?.scene !== step.scene ? Math.min(scene.place.at, step.at) : step.at;
  return sceneUpTo({ ...(assigned ? withoutTexts(scene, lesson) : scene), title: '' }, from);
}

/** The parts of a run that are compared with a scene. */
export type ComparableRun = Pick<Run, 'scenario' | 'journal' | 'planned' | 'pendingActions' | 'state'>;

/** Whether a run is this scene or a branch of it. */
function isOfScene(run: Pick<ComparableRun, 'scenario'>, scene: SavedRun): boolean {
  return deepEqual(run.scenario, scene.scenario);
}

/** Checks a stored run once, on opening: early releases did not record whose run it was. */
export function isUnmodifiedScene(run: ComparableRun, scene: SavedRun): boolean {
  const done = [...run.journal(), ...run.planned()];
  return (
    isOfScene(run, scene) &&
    run.pendingActions().length === 0 &&
    // The user may have added notes.
    run.state().annotations.marks.length >= scene.marks.length &&
    deepEqual(done.map(withoutOrder), scene.journal.map(withoutOrder))
  );
}

/** Omits `order`, which depends on when the entry was added. */
function withoutOrder({ at, action }: JournalEntry): Pick<JournalEntry, 'at' | 'action'> {
  return { at, action };
}
