/** Detects etcdctl commands that run until they are interrupted. */
import { utf8Encode } from '../../base/index.ts';
import { HELP_FLAG, LEASE_KEEP_ALIVE } from './commandTable.ts';
import { commandName, findCommand, visibleFlags } from './findCommand.ts';
import { boolFlag, parseFlags } from './flags.ts';

/**
 * Returns the command's name, or undefined if it exits by itself.
 * @param words the arguments after `etcdctl`
 */
export function endlessCommand(words: readonly string[]): string | undefined {
  const found = findCommand(words.map(utf8Encode));
  if (!found.ok) return undefined;
  const { path } = found.value;
  const flags = parseFlags([...visibleFlags(path), HELP_FLAG], found.value.words);
  if (!flags.ok || boolFlag(flags.value, HELP_FLAG) || flags.value.args.length === 0) return undefined;
  const name = commandName(path);
  const isEndless =
    name === 'watch' ||
    name === 'elect' ||
    name === 'make-mirror' ||
    (name === 'lock' && flags.value.args.length === 1) ||
    (name === 'lease keep-alive' && !boolFlag(flags.value, LEASE_KEEP_ALIVE.once));
  return isEndless ? name : undefined;
}
