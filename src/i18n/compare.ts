/** Accessor for the messages of the run comparison, with the English ones as the fallback. */
import { beside as english } from './en/compare.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function compareMessages(messages: Messages): LazyMessages['beside'] {
  return messages.beside ?? english;
}
