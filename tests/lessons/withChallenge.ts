import assert from 'node:assert';
import type { Challenge, Lesson } from '../../src/lessons/index.ts';

/** Narrows the type of a numbered lesson, which always has a challenge. */
export function withChallenge(lesson: Lesson): Lesson & { readonly challenge: Challenge } {
  assert(lesson.challenge, `${lesson.id} has no challenge`);
  return { ...lesson, challenge: lesson.challenge };
}
