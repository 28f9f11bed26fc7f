/** Joins member names into an English list. */

/** "n1, n2 and n3" */
export function list(names: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${conjunction} ${names.at(-1)}`;
}

/** The list followed by the verb form that agrees with it: "n1 is", "n1 and n2 are". */
export function listWithVerb(names: readonly string[], singular: string, plural: string): string {
  return `${list(names)} ${names.length === 1 ? singular : plural}`;
}
