/** Accessor for the tutorial messages, with the English ones as the fallback. */

import type { LazyMessages, Messages } from './en/messages.ts';
import { tutorial as english } from './en/tutorial.ts';

export function tutorialMessages(messages: Messages): LazyMessages['tutorial'] {
  return messages.tutorial ?? english;
}
