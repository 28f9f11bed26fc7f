/** Accessor for the messages of the external clients bar, with the English ones as the fallback. */
import { outsideBar as english } from './en/outsideBar.ts';
import type { LateWords, Words } from './en/words.ts';

export function outsideBarWords(messages: Words): LateWords['outsideBar'] {
  return messages.outsideBar ?? english;
}
