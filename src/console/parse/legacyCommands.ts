/** Maps etcdctl's v2 commands and flags, and those since removed from v3, to their current equivalents. */
import { GLOBAL } from './commandTable.ts';
import type { FlagSpec } from './flags.ts';
import { patternIn } from './keyPatterns.ts';
import { quoteWord } from './tokenize.ts';

const VALUE_FLAG = /^--?(?:ttl|after-index|(?:swap-)?with-(?:value|index))$/;
const CONDITION_FLAG = /^--?(?:swap-)?with-/;
const TTL_FLAG = /^--?ttl(?:=|$)/;
/** Also as the shell's `rm` spells it. */
const DIRECTORY_FLAG = /^(?:--?(?:recursive|dir)(?:=true)?|-f?[rR]f?)$/;

/** The flags, without their separate values, and the operands. */
function splitArguments(words: readonly string[]): { readonly flags: readonly string[]; readonly operands: readonly string[] } {
  const flags: string[] = [];
  const operands: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (word === '--') return { flags, operands: [...operands, ...words.slice(at + 1)] };
    (/^-./.test(word) ? flags : operands).push(word);
    if (VALUE_FLAG.test(word)) at++;
  }
  return { flags, operands };
}

/**
 * Returns the current equivalent of a legacy command: '' if there is none, undefined if the command is not a legacy one. A write is
 * proposed only if every argument is understood.
 */
export function replacementCommand([name = '', ...rest]: readonly string[]): string | undefined {
  const { flags, operands } = splitArguments(rest);
  const [key = 'KEY', value = 'VALUE'] = operands.map(quoteWord);
  // Without the slash, the prefix /app would include /apple.
  const directory = quoteWord((operands[0] || 'KEY').replace(/\/?$/, '/'));
  const glob = patternIn(operands[0] ?? '');
  const has = (pattern: RegExp) => flags.some((flag) => pattern.test(flag));
  const isUnderstood = (maxOperands: number, ...known: readonly RegExp[]) =>
    operands.length <= maxOperands &&
    !operands.some((operand) => operand.startsWith('-')) &&
    flags.every((flag) => known.some((pattern) => pattern.test(flag)));
  switch (name) {
    case 'ls':
      return `get ${quotePrefix(glob?.start ?? operands[0] ?? '')} --prefix --keys-only`;
    // These write only if the key is missing, or only if it exists.
    case 'mk':
    case 'update':
      return 'txn';
    case 'set':
      if (has(CONDITION_FLAG)) return 'txn';
      if (!isUnderstood(2, TTL_FLAG)) return 'put --help';
      return has(TTL_FLAG) ? `lease grant SECONDS, put ${key} ${value} --lease=ID` : `put ${key} ${value}`;
    case 'mkdir':
    case 'setdir':
    case 'updatedir':
      return isUnderstood(1) ? `put ${directory}NAME VALUE` : 'put --help';
    case 'rm':
    case 'rmdir':
      if (has(CONDITION_FLAG)) return 'txn';
      if (!isUnderstood(1, DIRECTORY_FLAG, /^-f$/)) return 'del --help';
      if (glob !== undefined)
        return glob.means === 'prefix' && glob.start !== '' ? `del ${quoteWord(glob.start)} --prefix` : 'del --help';
      return name === 'rmdir' || has(DIRECTORY_FLAG) ? `del ${directory} --prefix` : `del ${key}`;
    case 'cluster-health':
      return 'endpoint health --cluster';
    case 'exec-watch':
      return `watch ${key} -- COMMAND`;
    case 'backup':
      return 'snapshot save FILE';
    case 'import':
    case 'migrate':
    case 'upgrade':
      return '';
    default:
      return undefined;
  }
}

function quotePrefix(prefix: string): string {
  return prefix === '' ? '""' : quoteWord(prefix);
}

/** Current equivalents by legacy flag name; '' if there is none. */
const FLAGS: Readonly<Record<string, string>> = {
  '--recursive': '--prefix',
  '-r': '--prefix',
  '--peers': '--endpoints',
  '--peer': '--endpoints',
  '--endpoint': '--endpoints',
  '-C': '--endpoints',
  '--ttl': '--lease',
  '--output': '--write-out',
  '-o': '-w',
  '--username': '--user',
  '-u': '--user',
  '--ca-file': '--cacert',
  '--cert-file': '--cert',
  '--key-file': '--key',
  '--timeout': '--command-timeout',
  '--total-timeout': '--command-timeout',
  '--after-index': '--rev',
  '--swap-with-value': 'txn',
  '--swap-with-index': 'txn',
  '--with-value': 'txn',
  '--with-index': 'txn',
  '--sort': '',
  '--quorum': '',
  '--no-sync': '',
  '--forever': '',
};

/**
 * Returns the current equivalent of a legacy flag, with the conventions of {@link replacementCommand}. An equivalent flag is
 * returned only if it is among the command's `flags`.
 */
export function replacementFlag(typed: string, flags: readonly FlagSpec[]): string | undefined {
  const legacy = typed.replace(/=[\s\S]*$/, '');
  const today = Object.hasOwn(FLAGS, legacy) ? FLAGS[legacy] : undefined;
  if (!today?.startsWith('-')) return today;
  return flags.some(({ name, shorthand }) => today === `--${name}` || today === `-${shorthand}`) ? today : undefined;
}

/**
 * Rewrites `snapshot restore` and `snapshot status`, which etcdctl had until 3.5, for etcdutl, dropping the connection flags.
 *
 * @param words the arguments after `etcdctl`, including `snapshot`
 */
export function toEtcdutlCommand(words: readonly string[]): { readonly command: string; readonly today: string } | undefined {
  const remaining: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    const name = word.startsWith('--') ? word.slice(2).replace(/=[\s\S]*/, '') : undefined;
    const spec = Object.values(GLOBAL).find((flag) => flag.name === name && flag !== GLOBAL.writeOut);
    if (spec === undefined) remaining.push(word);
    else if (spec.kind !== 'bool' && !word.includes('=')) at++;
  }
  const command = remaining.find((word) => /^(?:restore|status)$/.test(word));
  if (command === undefined) return undefined;
  const group = remaining.findIndex((word) => word !== '' && 'snapshot'.startsWith(word));
  const rest = remaining.filter((_, at) => at !== group && at !== remaining.indexOf(command));
  return { command, today: ['etcdutl snapshot', command, ...rest.map(quoteFlag)].join(' ') };
}

/** `--initial-cluster=m1=http://…` needs no quotes. */
export function quoteFlag(word: string): string {
  const [flag = ''] = /^--[\w-]+=(?:\w+=)?/.exec(word) ?? [];
  return flag + (word === flag ? '' : quoteWord(word.slice(flag.length)));
}
