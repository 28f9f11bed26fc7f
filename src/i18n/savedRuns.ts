/** Accessor for the messages of the saved runs dialog, with the English ones as the fallback. */
import { library as english } from './en/savedRuns.ts';
import type { LateWords, Words } from './en/messages.ts';

export function libraryWords(messages: Words): LateWords['library'] {
  return messages.library ?? english;
}
