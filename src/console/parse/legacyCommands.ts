/** Maps etcdctl's v2 commands and flags, and those since removed from v3, to their current equivalents. */
import { GLOBAL } from './commandTable.ts';
import { quoteWord } from './tokenize.ts';

/** Returns the current equivalent of a legacy command: '' if there is none, undefined if the command is not a legacy one. */
export function replacementCommand(words: readonly string[]): string | undefined {
  const [name = '', ...rest] = words;
  const args = rest.filter((arg) => !/^-./.test(arg)).map(quoteWord);
  const [key = 'KEY', value = 'VALUE'] = args;
  const isRecursive = rest.some((arg) => /^(?:--recursive|-r|-rf)$/.test(arg));
  switch (name) {
    case 'ls':
      return `get ${args[0] ?? '""'} --prefix --keys-only`;
    case 'set':
    case 'mk':
    case 'update':
      return rest.some((arg) => arg.startsWith('--ttl'))
        ? `lease grant SECONDS, put ${key} ${value} --lease=ID`
        : `put ${key} ${value}`;
    case 'mkdir':
    case 'setdir':
    case 'updatedir':
      return `put ${key.replace(/\/$/, '')}/NAME VALUE`;
    case 'rm':
      return `del ${key}${isRecursive ? ' --prefix' : ''}`;
    case 'rmdir':
      return `del ${key} --prefix`;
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

/** Returns the current equivalent of a legacy flag, with the conventions of {@link replacementCommand}. */
export function replacementFlag(typed: string): string | undefined {
  const name = typed.replace(/=[\s\S]*$/, '');
  return Object.hasOwn(FLAGS, name) ? FLAGS[name] : undefined;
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
