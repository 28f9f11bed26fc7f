/** Normalizes how a program is invoked: strips paths, `sudo`, container commands and wrappers such as `nohup`. */
import type { SimpleCommandNode, WordNode } from 'just-bash';
import { CLEAR_ENDPOINTS, canonicalProgramName, locateAssignments, locateCommand, locateContainer } from '../../console/index.ts';
import { ARITHMETIC } from './arithmetic.ts';
import { literalOf, type VariableAssignment, word, wordsOf } from './syntaxTree.ts';

/** Set for a command whose `docker exec NAME` was stripped, to the expanded words of `locateContainer`. */
export const CONTAINER = '__container';

/** Rewrites `sudo … /usr/local/bin/etcdctl`, `nohup etcdctl` and `--endpoints=… get` to a plain `etcdctl` call. */
export function normalizeInvocation(command: SimpleCommandNode): void {
  if (command.name === null) return;
  skipWrappers(command);
  const words = [command.name, ...command.args];
  const texts = words.map((each) => literalOf(each) ?? literalPrefixOf(each));
  const first = locateCommand(texts);
  const wordsAt = (indexes: readonly number[]) => indexes.flatMap((at) => words[at] ?? []);
  const container = wordsAt(locateContainer(texts)).filter(isExpandable);
  const parts = [word(`${CONTAINER}=`), ...container.flatMap((each) => [each, word(' ')])].flatMap((each) => each.parts);
  if (container.length > 0) command.assignments.push(toAssignment({ type: 'Word', parts }), toAssignment(word(CLEAR_ENDPOINTS)));
  command.assignments.push(...wordsAt(locateAssignments(texts)).map(toAssignment));
  command.name = words[first] ?? null;
  command.args = words.slice(first + 1);
  if (first > 0) skipWrappers(command);
  if (command.name === null) return;
  const name = literalOf(command.name) ?? literalPrefixOf(command.name);
  if (canonicalProgramName(name) !== name) command.name = word(canonicalProgramName(name));
  else if (name.startsWith('-')) {
    command.args.unshift(command.name);
    command.name = word('etcdctl');
  }
  const replaced = replacement(command);
  if (replaced !== undefined) Object.assign(command, replaced);
}

/** A substitution such as `$(docker ps -q)` cannot run, except the one that `$((…))` has been rewritten to. */
function isExpandable(name: WordNode): boolean {
  const tree = JSON.stringify(name);
  return !tree.includes('"CommandSubstitution"') || tree.includes(ARITHMETIC.print);
}

/** Wrappers that have no effect in the simulation, with their own arguments. */
const WRAPPERS =
  /^(?:nohup|setsid|unbuffer|nice(?: (?:-n ?-?\d+|-\d+|--adjustment=-?\d+))?|ionice(?: -\w ?\d)*|stdbuf(?: -[ioe] ?\w+)+) /;

function skipWrappers(command: SimpleCommandNode): void {
  const found = WRAPPERS.exec(wordsOf(command).join(' '))?.[0];
  if (found === undefined) return;
  const count = found.split(' ').length - 1;
  // A word always follows the match, so the list is not empty.
  [command.name = null, ...command.args] = [command.name, ...command.args].slice(count) as [WordNode, ...WordNode[]];
}

/** An equivalent for `su`, `man etcdctl` and loading completions. */
function replacement(command: SimpleCommandNode): Partial<SimpleCommandNode> | undefined {
  const [name = '', ...args] = wordsOf(command);
  switch (name) {
    case 'su': {
      const at = args.findIndex((arg) => arg === '-c' || arg === '--command');
      return at < 0 ? { name: word(':') } : { name: word('bash'), args: command.args.slice(at) };
    }
    case 'man':
      return canonicalProgramName(args[0] ?? '') === 'etcdctl'
        ? { name: word('etcdctl'), args: [word('help'), ...command.args.slice(1)] }
        : undefined;
    case 'source':
    case '.':
    case 'eval':
      // The console has its own completion.
      return JSON.stringify(command.args).includes('"completion"') ? { name: word(':'), args: [] } : undefined;
    default:
      return undefined;
  }
}

/** The literal prefix of a word with expansions: `NAME=$X` is still an assignment. */
function literalPrefixOf({ parts: [first] }: WordNode): string {
  return first?.type === 'Literal' ? first.value : '?';
}

/** Converts the word `NAME=value` to an assignment node. */
function toAssignment({ parts }: WordNode): VariableAssignment {
  const [first, ...others] = parts;
  const [, name = '', value = ''] = /^([A-Za-z_]\w*)=([\s\S]*)$/.exec(first?.type === 'Literal' ? first.value : '') ?? [];
  return {
    type: 'Assignment',
    name,
    value: { type: 'Word', parts: [{ type: 'Literal', value }, ...others] },
    append: false,
    array: null,
  };
}
