/** Reads from a command line of the etcd server which member it starts, and how. The line need not be valid. */
import { membersIn } from './memberNames.ts';

/** The flags that are also read from their ETCD_* variables. */
const VARIABLE_FLAGS = [
  ...['name', 'data-dir', 'listen-client-urls', 'advertise-client-urls'],
  ...['initial-cluster', 'initial-cluster-state', 'force-new-cluster'],
];

/** Puts the variables before the arguments, as flags. */
export function withServerVariables(args: readonly string[], env: Readonly<Record<string, string>>): readonly string[] {
  return [...VARIABLE_FLAGS.filter((flag) => env[variableOf(flag)]).map((flag) => `--${flag}=${env[variableOf(flag)]}`), ...args];
}

/** The other ETCD_* variables, except for the version that installation guides set. */
export function unreadServerVariables(env: Readonly<Record<string, string>>): readonly string[] {
  return Object.keys(env).filter((name) => /^ETCD_(?!VER)/.test(name) && !VARIABLE_FLAGS.map(variableOf).includes(name));
}

/** The last value of a flag; '' if it has none. */
export function serverFlag(args: readonly string[], name: string): string {
  const at = args.findLastIndex((arg) => new RegExp(`^--?${name}(?:=|$)`).test(arg));
  return at < 0 ? '' : (/=(.*)/s.exec(args[at] ?? '')?.[1] ?? args[at + 1] ?? '');
}

/** At most one member. `--initial-cluster` names them all, and so is not read. */
export function startedMembersOf(args: readonly string[]): readonly number[] {
  const flags = ['name', 'data-dir', 'initial-advertise-peer-urls', 'advertise-client-urls', 'config-file'];
  return membersIn(flags.map((flag) => serverFlag(args, flag))).slice(0, 1);
}

/** The flag that `fault start` takes too; '' if there is none. */
export function startFlagOf(args: readonly string[]): string {
  if (args.some((arg) => /^--?force-new-cluster(?:=(?:t|true|1))?$/i.test(arg))) return '--force-new-cluster';
  return serverFlag(args, 'initial-cluster-state') === 'existing' ? '--initial-cluster-state existing' : '';
}

function variableOf(flag: string): string {
  return `ETCD_${flag.toUpperCase().replaceAll('-', '_')}`;
}
