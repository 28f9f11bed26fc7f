/** Accessor for the messages of the external clients menu item, with the English ones as the fallback. */
import { outside as english } from './en/externalClients.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function externalClientsMessages(messages: Messages): LazyMessages['outside'] {
  return messages.outside ?? english;
}
