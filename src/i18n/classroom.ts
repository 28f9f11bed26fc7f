/** Accessor for the classroom messages, with the English ones as the fallback. */
import { classroom as english } from './en/classroom.ts';
import type { LateWords, Words } from './en/messages.ts';

export function classWords(messages: Words): LateWords['classroom'] {
  return messages.classroom ?? english;
}
