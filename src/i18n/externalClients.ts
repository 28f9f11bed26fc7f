/** Accessor for the messages of the external clients menu item, with the English ones as the fallback. */
import { outside as english } from './en/externalClients.ts';
import type { LateWords, Words } from './en/messages.ts';

export function outsideWords(messages: Words): LateWords['outside'] {
  return messages.outside ?? english;
}
