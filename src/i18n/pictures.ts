/** Accessor for the image export messages, with the English ones as the fallback. */
import { pictures as english } from './en/pictures.ts';
import type { LateWords, Words } from './en/words.ts';

export function pictureWords(messages: Words): LateWords['pictures'] {
  return messages.pictures ?? english;
}
