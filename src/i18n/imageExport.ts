/** Accessor for the image export messages, with the English ones as the fallback. */
import { pictures as english } from './en/imageExport.ts';
import type { LateWords, Words } from './en/messages.ts';

export function pictureWords(messages: Words): LateWords['pictures'] {
  return messages.pictures ?? english;
}
