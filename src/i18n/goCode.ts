/** Accessor for the messages of the Go code dialog, with the English ones as the fallback. */
import { goCode as english } from './en/goCode.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function goCodeMessages(messages: Messages): LazyMessages['goCode'] {
  return messages.goCode ?? english;
}
