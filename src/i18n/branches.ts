/** Accessor for the branch messages, with the English ones as the fallback. */
import { branches as english } from './en/branches.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function branchMessages(messages: Messages): LazyMessages['branches'] {
  return messages.branches ?? english;
}
