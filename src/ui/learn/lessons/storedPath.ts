/** Persists the chosen path through the course in localStorage. */

import { type LessonSummary, lessonAfter, PATH_IDS, type PathId } from '../../../lessons/index.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import type { Continuation } from '../challenge/challengeSession.ts';

export const PATH_CHOICES = ['all', ...PATH_IDS] as const;
export type PathChoice = (typeof PATH_CHOICES)[number];

/** Applies when the browser refuses storage. */
let lastChoice: PathChoice | undefined;

/** Undefined until the user or classroom mode has chosen. */
export function readPathChoice(): PathChoice | undefined {
  const stored = WEB_STORAGE.lessonPath.read();
  return PATH_CHOICES.find((choice) => choice === stored) ?? lastChoice;
}

export function savePathChoice(choice: PathChoice): void {
  lastChoice = choice;
  WEB_STORAGE.lessonPath.write(choice);
}

/** Undefined: the whole course. */
export function chosenPath(): PathId | undefined {
  const choice = readPathChoice();
  return choice === 'all' ? undefined : choice;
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
