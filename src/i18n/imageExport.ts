/** Accessor for the image export messages, with the English ones as the fallback. */
import { pictures as english } from './en/imageExport.ts';
import type { LazyMessages, Messages } from './en/messages.ts';

export function imageExportMessages(messages: Messages): LazyMessages['pictures'] {
  return messages.pictures ?? english;
}
