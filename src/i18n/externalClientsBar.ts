/** Accessor for the messages of the external clients bar, with the English ones as the fallback. */
import { outsideBar as english } from './en/externalClientsBar.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function externalClientsBarMessages(messages: Messages): LazyMessages['outsideBar'] {
  return messages.outsideBar ?? english;
}
