/** Accessor for the messages of the run comparison, with the English ones as the fallback. */
import { beside as english } from './en/beside.ts';
import type { LateWords, Words } from './en/words.ts';

export function besideWords(messages: Words): LateWords['beside'] {
  return messages.beside ?? english;
}
