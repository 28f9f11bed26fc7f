/** Builds the hint for extra arguments that etcdctl silently ignores. */
import { utf8Decode } from '../../base/index.ts';
import type { ParsedFlags } from '../parse/flags.ts';
import { putLine, withFlags } from '../parse/suggestCommands.ts';
import { quoteWord } from '../parse/tokenize.ts';
import type { Hint } from '../program/hints.ts';

/** The number of arguments that each of these commands uses. Other commands reject extra arguments. */
const USED_ARGUMENTS: Readonly<Record<string, number>> = {
  put: 2,
  get: 2,
  defrag: 0,
  version: 0,
  'member list': 0,
  'lease list': 0,
  'endpoint health': 0,
  'endpoint status': 0,
  'endpoint hashkv': 0,
};

/** @param command e.g. `member list` */
export function hintForIgnoredArguments(command: string, flags: ParsedFlags): Hint | undefined {
  const { args } = flags;
  const used = Object.hasOwn(USED_ARGUMENTS, command) ? USED_ARGUMENTS[command] : undefined;
  if (used === undefined || args.length <= used) return undefined;
  const typed = args.map(utf8Decode);
  const words = typed.slice(used);
  const line = suggestLine(command, typed);
  return { code: 'dropped', words, instead: line && withFlags(line, flags) };
}

function suggestLine(command: string, typed: readonly string[]): string | undefined {
  const [key = '', ...rest] = typed;
  if (command === 'put') {
    const value = rest.join(' ');
    // The shell has removed the quotes of this JSON. Only the typed line has them; see `correctedLines`.
    if (/^[{[][^"]*[}\]]$/.test(value)) return undefined;
    return putLine(quoteWord(key), /["\\$`]/.test(value) ? quoteWord(value) : `"${value}"`);
  }
  const isAddress = typed.every((word) => /^(?:https?:\/\/)?[\w.-]*:\d+\/?$|^n\d$/.test(word));
  if (!isAddress || command === 'get' || command === 'version') return undefined;
  return `${command} --endpoints=${typed.map((word) => (/^n\d$/.test(word) ? `${word}:2379` : word)).join(',')}`;
}
