/** English lists of member names, and counted nouns. */

/** "n1, n2 and n3" */
export function list(names: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${conjunction} ${names.at(-1)}`;
}

/** The list followed by the verb form that agrees with it: "n1 is", "n1 and n2 are". */
export function listWithVerb(names: readonly string[], one: string, many: string): string {
  return `${list(names)} ${names.length === 1 ? one : many}`;
}

/** "1 vote", "2 votes" */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** Lets a sentence continue another one. */
export function uncapitalized(sentence: string): string {
  return sentence.charAt(0).toLowerCase() + sentence.slice(1);
}

/** Lets a clause begin a sentence. A member's name keeps its case. */
export function capitalized(clause: string): string {
  return clause.replace(/^(?!n\d)./, (first) => first.toUpperCase());
}

export const NUMBERS: readonly string[] = ['', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight'];

export function numberWord(count: number): string {
  return NUMBERS[count] ?? `${count}`;
}
