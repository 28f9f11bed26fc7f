/** Accessor for the messages of the share and open dialogs, with the English ones as the fallback. */

import type { LazyMessages, Messages } from './en/messages.ts';
import { sending as english } from './en/share.ts';

export function shareMessages(messages: Messages): LazyMessages['sending'] {
  return messages.sending ?? english;
}
