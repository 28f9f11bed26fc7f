/** Extracts the key from a command line without running it. */
import { keyText } from '../../base/index.ts';
import { parseEtcdctlLine } from './classifyLine.ts';
import { GET, HELP_FLAG } from './commandTable.ts';
import { boolFlag } from './flags.ts';

/** Returns the single key of a `put`, `get` or `del`; undefined for ranges, other commands, and lines that etcdctl cannot parse. */
export function keyOfLine(line: string): string | undefined {
  const command = parseEtcdctlLine(line);
  if (command === undefined || boolFlag(command.flags, HELP_FLAG)) return undefined;
  const { name, flags } = command;
  const [key = '', end] = flags.args;
  if (key === '') return undefined;
  switch (name) {
    case 'put':
      return keyText(key);
    case 'get':
    case 'del': {
      // `get` and `del` use the same names for these flags.
      const isRange = end !== undefined || boolFlag(flags, GET.prefix) || boolFlag(flags, GET.fromKey);
      return isRange ? undefined : keyText(key);
    }
    default:
      return undefined;
  }
}
