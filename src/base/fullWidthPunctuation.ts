/** Detects full-width and typographic punctuation that an input method or a word processor has put in place of ASCII. */

/** Look-alikes that Unicode normalization (NFKC) does not map to ASCII. */
const LOOKALIKES: readonly (readonly [characters: string, ascii: string])[] = [
  ['“”„‟〝〞「」『』', '"'],
  ['‘’‚‛', "'"],
  ['‐‑‒–—―−', '-'],
  ['、', ','],
  ['。', '.'],
  ['∶꞉', ':'],
  ['【', '['],
  ['】', ']'],
  ['《〈', '<'],
  ['》〉', '>'],
  ['￥', '$'],
  ['≥', '>='],
  ['≤', '<='],
  ['≠', '!='],
  ['\u200b\u2060\ufeff', ' '],
];

/** The ASCII that a character stands for; the character itself if there is none. */
export function asciiOf(character: string): string {
  const listed = LOOKALIKES.find(([characters]) => characters.includes(character))?.[1];
  const normalized = character.normalize('NFKC');
  return listed ?? (/^[ -~]$/.test(normalized) ? normalized : character);
}

/** Names the first look-alike outside ASCII quotes, and its replacement. */
export function describeFullWidth(text: string): string | undefined {
  const found = [...text.replace(/'[^']*'|"[^"]*"/g, '')].find((character) => asciiOf(character) !== character);
  if (found === undefined) return undefined;
  const ascii = asciiOf(found);
  return `“${found}” (${codePointName(found)}) is not ASCII: write ${ascii === ' ' ? 'a plain space' : ascii} instead`;
}

/** Whether a character is drawn as a blank, or not at all. */
export function isInvisible(character: string): boolean {
  return /[\p{Z}\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}\u2800]/u.test(character);
}

/** For example `U+FF08`. */
export function codePointName(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
}
