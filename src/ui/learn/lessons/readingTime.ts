/** Estimates how long it takes to read a text aloud to a class, slowly. */

/** ms per letter, and per Chinese character, which carries about three times as much. */
const MS_PER_LETTER = 62;
const MS_PER_HAN_CHARACTER = 200;
/** Time to find the text on screen, ms. */
const LEAD_IN = 1_200;

export function readingTime(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  return LEAD_IN + characters * MS_PER_HAN_CHARACTER + (text.length - characters) * MS_PER_LETTER;
}
