/** Applies a hint about a single word to the line that was typed, so that the page can propose the whole corrected command. */
import type { Hint } from '../program/hints.ts';
import { parseEtcdctlLine } from './classifyLine.ts';
import { maskQuoted } from './detectExpansions.ts';
import { replaceImePunctuation } from './foreignSyntax.ts';
import { replaceLookalikes } from './lookalikeCharacters.ts';
import { quoteWord } from './tokenize.ts';

/** Only lines whose command and flags etcdctl can parse are returned. */
export function correctedLines(typed: string, hint: Hint): readonly string[] {
  return candidates(typed.trim(), hint).filter((line) => line !== typed.trim() && isCommand(line));
}

/** A group such as `lease` needs one of its subcommands. */
function isCommand(line: string): boolean {
  return parseEtcdctlLine(line, () => '0')?.path.at(-1)?.children.length === 0;
}

function candidates(line: string, hint: Hint): readonly string[] {
  switch (hint.code) {
    case 'unknownCommand':
      if (hint.line !== undefined) return [];
      return hint.suggestions.map((name) => replaceWord(line, hint.typed, name));
    case 'unknownFlag':
      return hint.suggestion === undefined ? [] : [replaceWord(line, hint.typed, hint.suggestion)];
    case 'oldApi':
      // The value of --ttl is no lease ID.
      return hint.today?.startsWith('-') && hint.typed !== '--ttl' ? [replaceWord(line, hint.typed, hint.today)] : [];
    case 'dashValue':
      // Other commands have no value, and flags after `--` would become arguments.
      return hint.command === 'put' && line.endsWith(` ${hint.typed}`) ? [replaceWord(line, hint.typed, `-- ${hint.typed}`)] : [];
    case 'decimalId':
      return [replaceWord(line, BigInt(`0x${hint.hex}`).toString(), hint.hex)];
    case 'lookalike':
      return [replaceLookalikes(hint.meant === ' ' ? withAsciiSpaces(line) : replaceImePunctuation(line))];
    case 'dropped':
      return hint.instead === undefined ? [line.replace(/(?<= )[{[].*[}\]](?= -|$)/, quoteWord)] : [];
    default:
      return [];
  }
}

function withAsciiSpaces(line: string): string {
  const masked = maskQuoted(line);
  return line.replace(/[^\S\n]/g, (space, at: number) => (masked[at] === space ? ' ' : space));
}

/** Replaces an unquoted word, or one side of `--flag=value`. If it occurs more than once, the line stays. */
function replaceWord(line: string, word: string, replacement: string): string {
  const [found, other] = [...maskQuoted(line).matchAll(/[^\s=]+/g)].filter(([each]) => each === word);
  if (found === undefined || other !== undefined) return line;
  return line.slice(0, found.index) + replacement + line.slice(found.index + word.length);
}
