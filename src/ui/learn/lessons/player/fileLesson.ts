/** A run file of `npm run lesson`, or its link, as a lesson. Its run holds all of it, so the player needs no other copy. Pure. */
import { digestOf } from '../../../../base/index.ts';
import { type Run, stopsOf } from '../../../../workers/index.ts';
import { FILE_LESSON_ID } from '../../../core/stores/activity.ts';
import type { PlayedLesson } from './assignedLesson.ts';

/** Whether a run needs the player, is complete, and is at its beginning. Plain captions and questions are shown as annotations. */
export function isUnplayedLesson(run: Run): boolean {
  const { marks, challenge } = run.state().annotations;
  const stops = stopsOf(marks);
  const needsPlayer = stops.length > marks.length || stops.some(({ button, draw }) => (button ?? draw) !== undefined);
  return needsPlayer && challenge === undefined && stops.every(({ at }) => run.playhead() <= at + 1 && at <= run.live());
}

export function lessonOfRun(run: Run): PlayedLesson {
  const { annotations } = run.state();
  const scene = {
    ...annotations,
    scenario: run.scenario,
    journal: [...run.journal(), ...run.planned()],
    end: stopsOf(annotations.marks).at(-1)?.at ?? 0,
    place: { at: annotations.marks[0]?.at ?? 0, isPlaying: false },
    consoles: { tabs: [], front: 0 },
    digests: [],
  };
  return { id: FILE_LESSON_ID, title: { en: scene.title, zh: scene.title }, scenes: [scene] };
}

/** Tells such lessons apart. It omits each action's `order`, which depends on how far the run has been played. */
export function fileLessonDigest({ scenes }: PlayedLesson): string {
  return digestOf(
    scenes.map(({ title, scenario, marks, journal }) => [title, scenario, marks, journal.map(({ at, action }) => [at, action])]),
  );
}
