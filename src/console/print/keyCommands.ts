/** The commands that the page proposes for one key. */
import { type Bytes, escapedWord } from '../../base/index.ts';
import { decodeNewlines } from '../parse/newlineSymbol.ts';
import { asLiteral } from '../parse/placeholders.ts';
import { shellWord } from './etcdctlCommand.ts';

export interface KeyCommand {
  readonly name: 'get' | 'put' | 'del' | 'watch';
  readonly line: string;
}

/** Leaves out those that etcdctl cannot express: no argument has a zero byte, and `watch` reads a program after `--`. */
export function commandsForKey(key: Bytes): readonly KeyCommand[] {
  if (key.includes('\0')) return [];
  const quoted = shellWord(key);
  // The prompt would take its symbol for a newline as one.
  const word = decodeNewlines(quoted) === quoted ? asLiteral(quoted) : escapedWord(key);
  const hasDash = key.startsWith('-');
  return (['get', 'put', 'del', 'watch'] as const)
    .filter((name) => !hasDash || name !== 'watch')
    .map((name) => ({ name, line: `${name} ${hasDash ? '-- ' : ''}${word}${name === 'put' ? ' VALUE' : ''}` }));
}
