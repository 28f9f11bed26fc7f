/** Finds what makes a generated Chinese sentence read as parts glued together, or as English. */

const FLAWS = {
  'two colons in one sentence': /：[^。]*：/,
  'a colon after a client’s command': /客户端 \d+ 的 [a-z -]+：/,
  'notation between members': /n\d(?:, | ?[–→·|] ?)n\d/,
  'a share as a fraction': /\d\/\d+ ?个/,
  'an English tense': /曾/,
  'a chain of 以及': /以及[^。]*以及/,
  'the pronoun 它': /它/,
};

/** Keys, values and commands may contain anything, so quotations are not read. */
export function flawsOfChinese(text: string): readonly string[] {
  const prose = text.replace(/“.*?”/g, '');
  return Object.entries(FLAWS).flatMap(([flaw, pattern]) => (pattern.test(prose) ? flaw : []));
}
