/** Accessor for the messages of the share and open dialogs, with the English ones as the fallback. */
import { sending as english } from './en/share.ts';
import type { LateWords, Words } from './en/messages.ts';

export function sendingWords(messages: Words): LateWords['sending'] {
  return messages.sending ?? english;
}
