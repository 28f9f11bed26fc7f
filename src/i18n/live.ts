/** Accessor for the messages of the live page, with the English ones as the fallback. */
import { live as english } from './en/live.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function liveMessages(messages: Messages): LazyMessages['live'] {
  return messages.live ?? english;
}
