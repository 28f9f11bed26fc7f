/** Accessor for the messages of the run comparison, with the English ones as the fallback. */
import { beside as english } from './en/compare.ts';
import type { LateWords, Words } from './en/messages.ts';

export function besideWords(messages: Words): LateWords['beside'] {
  return messages.beside ?? english;
}
