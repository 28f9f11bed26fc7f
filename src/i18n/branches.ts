/** Accessor for the branch messages, with the English ones as the fallback. */
import { branches as english } from './en/branches.ts';
import type { LateWords, Words } from './en/messages.ts';

export function branchWords(messages: Words): LateWords['branches'] {
  return messages.branches ?? english;
}
