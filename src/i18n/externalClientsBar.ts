/** Accessor for the messages of the external clients bar, with the English ones as the fallback. */
import { outsideBar as english } from './en/externalClientsBar.ts';
import type { LateWords, Words } from './en/messages.ts';

export function outsideBarWords(messages: Words): LateWords['outsideBar'] {
  return messages.outsideBar ?? english;
}
