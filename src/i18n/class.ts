/** Accessor for the classroom messages, with the English ones as the fallback. */
import { classroom as english } from './en/class.ts';
import type { LateWords, Words } from './en/words.ts';

export function classWords(messages: Words): LateWords['classroom'] {
  return messages.classroom ?? english;
}
