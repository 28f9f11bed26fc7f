/**
 * Lets utilities that compute with doubles order 64-bit integers: each is replaced by a distinct double, its stand-in, in the same
 * order.
 */

const LONG_INTEGER = /(?<![\w.])[1-9]\d{15,20}(?![\w.])/g;

/** The integers in a text that a double may not hold. */
export function unsafeIntegersIn(text: string): readonly string[] {
  return text.match(LONG_INTEGER)?.filter((digits) => !Number.isSafeInteger(Number(digits))) ?? [];
}

/** No stand-in is another of the text's integers, so that replacing them back changes nothing else. */
export function standInsFor(text: string): ReadonlyMap<string, string> {
  const integers = new Set(unsafeIntegersIn(text));
  const standIns = new Map<string, string>();
  let last = 0;
  for (const digits of [...integers].sort((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1))) {
    last = Math.max(Number(digits), last * (1 + Number.EPSILON));
    while (String(last) !== digits && integers.has(String(last))) last *= 1 + Number.EPSILON;
    standIns.set(digits, String(last));
  }
  return standIns;
}

export function invert(standIns: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  return new Map([...standIns].map(([original, standIn]) => [standIn, original]));
}

export function replaceIntegers(text: string, replacements: ReadonlyMap<string, string>): string {
  return text.replace(LONG_INTEGER, (digits) => replacements.get(digits) ?? digits);
}
