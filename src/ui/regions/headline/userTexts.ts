/** Finds the keys, values and command lines among the facts of a sentence, so that they are not taken for glossary terms. */

/** The fields of `view` that hold keys, values, the names of locks and elections, and command lines. */
const USER_FIELDS = ['key', 'value', 'names', 'name', 'write', 'command', 'typed', 'text'];

export function userTextsOf(facts: unknown, field = ''): readonly string[] {
  if (typeof facts === 'string') return USER_FIELDS.includes(field) ? [facts] : [];
  if (typeof facts !== 'object' || facts === null) return [];
  return Object.entries(facts).flatMap(([name, fact]) => userTextsOf(fact, Array.isArray(facts) ? field : name));
}
