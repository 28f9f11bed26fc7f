/** Accessor for the messages of the Go code dialog, with the English ones as the fallback. */
import { goCode as english } from './en/goCode.ts';
import type { LateWords, Words } from './en/messages.ts';

export function goCodeWords(messages: Words): LateWords['goCode'] {
  return messages.goCode ?? english;
}
