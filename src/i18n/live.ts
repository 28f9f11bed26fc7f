/** Accessor for the messages of the live page, with the English ones as the fallback. */
import { live as english } from './en/live.ts';
import type { LateWords, Words } from './en/messages.ts';

export function liveWords(messages: Words): LateWords['live'] {
  return messages.live ?? english;
}
