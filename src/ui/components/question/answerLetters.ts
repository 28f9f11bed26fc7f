/** The letters that label a question's answers, and the keys that choose them. */

/** An answer that is a letter itself, such as a member of Figure 7: `a` or `(a)`. */
const LETTER = /^\s*\(?([a-z])[).]?\s*$/i;

/** The label of the answer at this index: A, B, … */
export function answerLetter(index: number): string {
  return String.fromCharCode(65 + index);
}

/** The labels of these answers. There are none if an answer is a letter itself, because "B a" reads as two answers. */
export function lettersOf(texts: readonly string[]): readonly string[] {
  return texts.some((text) => LETTER.test(text)) ? [] : texts.map((_, i) => answerLetter(i));
}

/** The key of each answer, in lower case: its label, or else its own letter unless another answer has it too. */
export function keysOf(texts: readonly string[]): readonly (string | undefined)[] {
  const letters = lettersOf(texts);
  const keys = texts.map((text, i) => (letters[i] ?? LETTER.exec(text)?.[1])?.toLowerCase());
  return keys.map((key) => (keys.indexOf(key) === keys.lastIndexOf(key) ? key : undefined));
}
