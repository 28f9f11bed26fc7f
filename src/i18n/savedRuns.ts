/** Accessor for the messages of the saved runs dialog, with the English ones as the fallback. */

import type { LazyMessages, Messages } from './en/messages.ts';
import { library as english } from './en/savedRuns.ts';

export function savedRunsMessages(messages: Messages): LazyMessages['library'] {
  return messages.library ?? english;
}
