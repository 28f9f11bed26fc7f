/** Accessor for the annotation messages, with the English ones as the fallback. */
import { marks as english } from './en/annotations.ts';
import type { LateWords, Words } from './en/messages.ts';

export function marksWords(messages: Words): LateWords['marks'] {
  return messages.marks ?? english;
}
