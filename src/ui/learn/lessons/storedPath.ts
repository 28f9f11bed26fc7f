/** Persists the chosen path through the course in localStorage. */

import { INTRO_ID, type LessonSummary, lessonAfter, PATH_IDS, type PathId } from '../../../lessons/index.ts';
import { readProgress } from '../../persistence/courseProgress.ts';
import { oneOf } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import type { Continuation } from '../challenge/challengeSession.ts';

/** Missing until the user or classroom mode has chosen. */
export const pathChoice = WEB_STORAGE.lessonPath.open(oneOf(['all', ...PATH_IDS] as const));

/** Undefined: the whole course. */
export function chosenPath(): PathId | undefined {
  const choice = pathChoice.read();
  return choice === 'all' ? undefined : choice;
}

/** The path that Learn opens with. It suggests the beginners' path to a user who has neither chosen one nor begun a lesson. */
export function pathInLearn(): PathId | undefined {
  const isNewcomer = Object.keys(readProgress()).every((id) => id === INTRO_ID);
  return pathChoice.read() === undefined && isNewcomer ? 'beginners' : chosenPath();
}

export function nextOnPath(id: string): LessonSummary | undefined {
  return lessonAfter(id, chosenPath());
}

/** Leads to the next lesson on the user's path. */
export function nextLessonAfter(id: string, open: (next: string) => Promise<void>): Continuation {
  const next = nextOnPath(id);
  return {
    id: 'nextLesson',
    label: (messages, language) => (next === undefined ? messages.lessons.last : messages.lessons.nextLesson(next.title[language])),
    run: next && (() => void open(next.id)),
  };
}
