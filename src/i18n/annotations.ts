/** Accessor for the annotation messages, with the English ones as the fallback. */
import { marks as english } from './en/annotations.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function annotationMessages(messages: Messages): LazyMessages['marks'] {
  return messages.marks ?? english;
}
