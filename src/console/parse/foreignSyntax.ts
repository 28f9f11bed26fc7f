/** Detects text that the user meant as syntax, but that is an ordinary argument here: `// note`, `!!`, and `、` for `/`. */
import { utf8Decode } from '../../base/index.ts';
import { type EtcdctlLine, parseEtcdctlLine } from './classifyLine.ts';
import { maskQuoted } from './detectExpansions.ts';
import { CJK, type Lookalike } from './lookalikeCharacters.ts';

const COMMENT_MARKER = /(?<!\S)(?:\/\/+|\/\*(?=.*\*\/\s*$)|＃|、、)/g;
/** How many arguments of a command are keys, values or paths, which may begin with `//`. */
const TEXT_ARGUMENT_COUNTS: ReadonlyMap<string, number> = new Map([
  ['put', 2],
  ['get', 1],
  ['del', 1],
  ['watch', 1],
  ['lock', 1],
  ['elect', 2],
  ['snapshot save', 1],
  ['role grant-permission', 3],
  ['role revoke-permission', 2],
]);
/** Matches bash's history expansion, which this shell lacks: `!12` or `!put` as a command, and `!!` or `!$` as any word. */
const HISTORY_EXPANSION = /^\s*![\w?-]|(?<!\S)![!$^*](?![^\s:|;])/;
/** Maps the full-width punctuation of a Chinese input method (IME) to the ASCII of keys and addresses. */
const IME_PUNCTUATION: Readonly<Record<string, string>> = { '、': '/', '／': '/', '。': '.' };

/** Returns the line with `#` in place of another language's comment marker; undefined if it has none. */
export function withShellComment(line: string): string | undefined {
  // The first two markers may begin a key and its value.
  const markers = [...unquotedCode(line).matchAll(COMMENT_MARKER)].slice(0, 3);
  const marker = markers.find(({ index }) => canPrecedeComment(line.slice(0, index)));
  if (marker === undefined) return undefined;
  const comment = line.slice(marker.index + marker[0].length).replace(/\*\/\s*$/, '');
  return `${line.slice(0, marker.index)}# ${comment.trim()}`;
}

function canPrecedeComment(text: string): boolean {
  if (text.trim() === '') return true;
  const command = parseEtcdctlLine(text, () => '0');
  if (command === undefined) return false;
  const { args } = command.flags;
  const isRangeEnd = command.name !== 'put' && args.at(-1)?.startsWith('//') === true;
  const runsProgram = /^(?:lock|watch)$/.test(command.name) && args.length > 1;
  return !isRangeEnd && !runsProgram && args.length >= (TEXT_ARGUMENT_COUNTS.get(command.name) ?? 0);
}

export function hasHistoryExpansion(line: string): boolean {
  return HISTORY_EXPANSION.test(unquotedCode(line));
}

/** Returns the first character that {@link replaceImePunctuation} would replace. */
export function imePunctuationIn(line: string): Lookalike | undefined {
  const corrected = replaceImePunctuation(line);
  if (corrected === line) return undefined;
  const index = line.split('').findIndex((character, at) => character !== corrected[at]);
  return { found: line.charAt(index), meant: corrected.charAt(index) };
}

/** Corrects the keys, paths and addresses of an etcdctl or curl command. Values and Chinese prose stay. */
export function replaceImePunctuation(line: string): string {
  const code = unquotedCode(line).replace(/[|;&<>].*/, '');
  if (toAsciiPunctuation(code) === code) return line;
  const command = parseEtcdctlLine(toAsciiPunctuation(line.slice(0, code.length)), () => '0');
  if (command === undefined && !/^\s*curl\s/.test(line)) return line;
  const values = command === undefined ? [] : valuesOf(command);
  return line.replace(/\S+/g, (word: string, at: number) => {
    const corrected = toAsciiPunctuation(word);
    const isProse = CJK.test(word) && !corrected.startsWith('/');
    return code.startsWith(word, at) && !isProse && !values.includes(corrected) ? corrected : word;
  });
}

function valuesOf({ name, flags }: EtcdctlLine): readonly string[] {
  return /^(?:put|elect|lock)$/.test(name) ? flags.args.slice(1).map(utf8Decode) : [];
}

function toAsciiPunctuation(text: string): string {
  return text.replace(/[^ -~]/g, (character) => IME_PUNCTUATION[character] ?? character);
}

/** The first line up to its comment, with quoted text masked. */
function unquotedCode(line: string): string {
  return maskQuoted(line).replace(/(?:(?<!\S)#|\n)[\s\S]*/, '');
}
