/** Persists the tab's class in sessionStorage, so that it survives a reload. Read at startup, so it must stay small. */

import { arrayOf, boolean, integer, number, object, objectOf, optional, string } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';

/** A round that was skipped is stored as null. */
const parseRounds = arrayOf((counts) => arrayOf(integer)(counts ?? []));

const parseClass = objectOf({
  /** Name of the channel to the presenter notes. */
  name: string,
  /** ms since 1970. */
  begunAt: number,
  minutes: integer,
  /** Whether presentation mode was on before the class. */
  wasLarge: boolean,
  /** Where the teacher was, unless in a lesson. Without `playhead`, at the live edge. Earlier releases did not store it. */
  origin: optional(objectOf({ runId: string, branch: integer, playhead: optional(number) })),
  isBlank: optional(boolean),
  /** The ids of the lessons that Next has left, so that Back can return from one press too many. */
  passedLessons: optional(arrayOf(string)),
  /** By `questionKey` or `lessonQuestionKey`. */
  votes: (json) => Object.fromEntries(Object.entries(object(json)).map(([key, rounds]) => [key, parseRounds(rounds)])),
});

export type StoredClass = ReturnType<typeof parseClass>;

/** Missing if there is no class. */
export const classRecord = WEB_STORAGE.classroom.open(parseClass);
