/** Accessor for the messages of the lesson player, with the English ones as the fallback. */
import { lessons as english } from './en/lessons.ts';
import type { LateWords, Words } from './en/messages.ts';

export function lessonWords(messages: Words): LateWords['lessons'] {
  return messages.lessons ?? english;
}
