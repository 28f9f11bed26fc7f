/** Accessor for the tutorial messages, with the English ones as the fallback. */
import { tutorial as english } from './en/tutorial.ts';
import type { LateWords, Words } from './en/messages.ts';

export function tutorialWords(messages: Words): LateWords['tutorial'] {
  return messages.tutorial ?? english;
}
