/** Accessor for the messages of the lesson player, with the English ones as the fallback. */
import { lessons as english } from './en/lessons.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function lessonMessages(messages: Messages): LazyMessages['lessons'] {
  return messages.lessons ?? english;
}
