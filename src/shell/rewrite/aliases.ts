/** Implements `alias` and `unalias` as shell functions, which persist between lines and also work in loops and pipelines. */
import { tokenize, type Variables } from '../../console/index.ts';

/** The function definitions that a line adds, and the names that it removes. */
export interface Aliases {
  readonly functions: readonly string[];
  readonly removed: readonly string[];
}

/**
 * @param variables expands `$NAME` when the alias is defined
 * @returns undefined if the line is neither command
 */
export function readAliases(line: string, variables: Variables): Aliases | undefined {
  if (!/^\s*(?:un)?alias\s/.test(line)) return undefined;
  const tokens = tokenize(line, variables);
  if (!tokens.ok || tokens.value.assignments.length > 0) return undefined;
  const [name, ...args] = tokens.value.words;
  if (name === 'unalias') return { functions: [], removed: args };
  return { functions: args.flatMap(defineFunction), removed: [] };
}

/** `NAME=VALUE`; a bare name is a query and defines nothing. */
function defineFunction(word: string): string[] {
  const [, name, value = ''] = /^([A-Za-z_][\w.-]*)=([\s\S]*\S)\s*$/.exec(word) ?? [];
  if (name === undefined) return [];
  // `alias etcdctl='docker exec etcd etcdctl'`: inside the alias, the name means the program.
  const itself = new RegExp(`^(?:[^'"|;&]*[\\s/])?${name.replaceAll('.', '\\.')}(?=\\s|$)`).exec(value)?.[0];
  const body = itself === undefined ? value : `command ${name}${value.slice(itself.length)}`;
  return [`${name}() { ${body} "$@"; }`];
}
