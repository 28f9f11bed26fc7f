/** Accessor for the classroom messages, with the English ones as the fallback. */
import { classroom as english } from './en/classroom.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function classroomMessages(messages: Messages): LazyMessages['classroom'] {
  return messages.classroom ?? english;
}
