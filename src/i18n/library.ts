/** Accessor for the messages of the saved runs dialog, with the English ones as the fallback. */
import { library as english } from './en/library.ts';
import type { LateWords, Words } from './en/words.ts';

export function libraryWords(messages: Words): LateWords['library'] {
  return messages.library ?? english;
}
