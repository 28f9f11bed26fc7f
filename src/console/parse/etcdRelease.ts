/** Recognizes the commands of an installation guide: downloading and unpacking an etcd release, and starting its server. */
import { tokenize } from './tokenize.ts';

export type ReleaseStep =
  | { readonly type: 'download'; readonly file: string }
  /** `folder` is '' or ends with a slash, and is created in the directory `into`. */
  | { readonly type: 'unpack'; readonly folder: string; readonly into: string; readonly isVerbose: boolean };

const ARCHIVE = /(?:^|\/)(etcd-v\d[\w.]*-\w+-\w+)\.tar\.gz$/;

/** Undefined for any other command. */
export function releaseStepOf([name, ...args]: readonly string[]): ReleaseStep | undefined {
  const release = args.map((arg) => ARCHIVE.exec(arg)?.[1]).find((found) => found !== undefined);
  if (release === undefined) return undefined;
  const optionValue = (flag: string) => (args.includes(flag) ? args[args.indexOf(flag) + 1] : undefined);
  if (name === 'wget') return { type: 'download', file: optionValue('-O') ?? `${optionValue('-P') ?? '.'}/${release}.tar.gz` };
  // tar's first argument is a group of options, even without a dash.
  const options = args.filter((arg, at) => (at === 0 ? /^-?[a-z]+$/ : /^-[a-z]+$/).test(arg)).join('');
  if (name !== 'tar' || !options.includes('x')) return undefined;
  const folder = args.some((arg) => arg.startsWith('--strip-components')) ? '' : `${release}/`;
  return { type: 'unpack', folder, into: optionValue('-C') ?? '.', isVerbose: options.includes('v') };
}

const SERVER_COMMAND = /^[\s{(]*(?:(?:sudo|nohup|env|\w+=\S*)\s+)*(?:\S*\/)?etcd(?:[\s&]|$)/;

/** Each captures the operator and its word. */
const STDOUT_REDIRECTION = /\s1?(>>?) *((?:"[^"]*"|'[^']*'|[^\s&)])+)/;
const STDERR_REDIRECTION = /[2&](>>?) *((?:"[^"]*"|'[^']*'|[^\s&)])+)/;

export interface ServerLogFile {
  readonly path: string;
  readonly isAppended: boolean;
}

/**
 * The file that gets the server's log: nohup.out, or the target of a redirection. Undefined if it is none, or if its name needs
 * more expansion than variables and `~`.
 */
export function serverLogFileOf(line: string, env: Readonly<Record<string, string>>): ServerLogFile | undefined {
  const command = line.split(/;|&&|(?<!\\)\n/).find((each) => SERVER_COMMAND.test(each)) ?? '';
  const isNohup = /\bnohup\s/.test(command);
  const followsStdout = isNohup || command.includes('2>&1');
  const redirection = STDERR_REDIRECTION.exec(command) ?? (followsStdout ? STDOUT_REDIRECTION.exec(command) : null);
  if (redirection === null) return isNohup ? { path: 'nohup.out', isAppended: true } : undefined;
  const [, operator, word = ''] = redirection;
  const expanded = tokenize(word.replace(/^~(?=\/)/, '$HOME'), (name) => env[name]);
  const path = expanded.ok ? expanded.value.words[0] : undefined;
  return path === undefined || path.startsWith('/dev/') ? undefined : { path, isAppended: operator === '>>' };
}

/** The arguments of `etcd`, with or without a path and `nohup`. Undefined for any other command. */
export function serverArgumentsOf(words: readonly string[]): readonly string[] | undefined {
  const [name = '', ...args] = words[0] === 'nohup' ? words.slice(1) : words;
  return /(?:^|\/)etcd$/.test(name) ? args : undefined;
}
