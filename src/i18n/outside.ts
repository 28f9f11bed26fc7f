/** Accessor for the messages of the external clients menu item, with the English ones as the fallback. */
import { outside as english } from './en/outside.ts';
import type { LateWords, Words } from './en/words.ts';

export function outsideWords(messages: Words): LateWords['outside'] {
  return messages.outside ?? english;
}
