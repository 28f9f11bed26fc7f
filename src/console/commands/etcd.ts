/**
 * `etcd [flags]`: starts a single member with etcd 3.6's defaults (etcd-io/etcd:server/embed/config.go), on a page that can replace
 * its cluster.
 */
import { fail, ok, type Result, utf8Encode } from '../../base/index.ts';
import { DB_FILE, procedureHint, readRestoredDirectory, WAL_NAME } from '../../view/index.ts';
import { ETCDCTL_VERSION } from '../parse/help.ts';
import { hintForProgram } from '../parse/hostPrograms.ts';
import { serverFlag, startedMembersOf, startFlagOf, unreadServerVariables, withServerVariables } from '../parse/serverFlags.ts';
import { emitHint, type MemberStart, type MemberUrls, type Program, print, printError, type Steps } from '../program/effects.ts';
import type { Hint } from '../program/hints.ts';
import { EXIT } from './commandHelpers.ts';
import { hintForIgnored } from './ignoredFlags.ts';

/** The member id is a hash of this URL and the cluster token. */
const DEFAULT_PEER_URL = 'http://localhost:2380';
const DEFAULT_CLIENT_URL = 'http://localhost:2379';

/** The page names its members and simulates their disks, so the last two only locate a restored snapshot. */
const FLAGS = ['listen-client-urls', 'advertise-client-urls', 'name', 'data-dir'];

/** The flags of etcd that are also cluster settings. */
export const SETTING_FLAGS: readonly string[] = [
  ...['pre-vote', 'heartbeat-interval', 'election-timeout'],
  ...['snapshot-count', 'snapshot-catchup-entries', 'quota-backend-bytes'],
];

/** Every member serves its clients at this port, without TLS. */
const CLIENT_URL = /^http:\/\/(?:[\w.-]{1,100}|\[[\da-f:]{1,40}\]):2379$/;
const MAX_URLS = 9;

interface FlagError {
  readonly message: string;
  readonly hint?: Hint;
}

export function* etcd(typed: readonly string[], env: Readonly<Record<string, string>>): Program {
  const args = withServerVariables(typed, env);
  if (args.some((arg) => /^--?version$/.test(arg))) {
    yield* print(`etcd Version: ${ETCDCTL_VERSION}\n`);
    return EXIT.success;
  }
  const name = serverFlag(args, 'name');
  const dataDir = serverFlag(args, 'data-dir') || `${name || 'default'}.etcd`;
  const restored = yield* openDataDirectory(dataDir);
  if (restored === 'invalid') return yield* report({ message: 'failed to open database: invalid database' });
  if (restored === 'withoutWal')
    return yield* report({ message: `etcd: ${dataDir} has no WAL`, hint: procedureHint('incomplete', [], dataDir) });
  if (startsClusterMember(args, restored !== undefined))
    return yield* report({
      message: 'etcd: starting a member of a cluster is not supported here',
      hint: hintForProgram(['etcd', ...args]),
    });
  const flags = parseFlags(args);
  const urls = flags.ok ? urlsOf(flags.value) : flags;
  if (!urls.ok) return yield* report(urls.error);
  const unused = ['name', ...(restored === undefined ? ['data-dir'] : [])].filter((flag) => serverFlag(args, flag) !== '');
  const hint = hintForIgnored([...unused.map((flag) => `--${flag}`), ...unreadServerVariables(env)]);
  yield { type: 'startMember', urls: urls.value, restored, env, hint };
  return EXIT.success;
}

function* openDataDirectory(path: string): Steps<MemberStart['restored'] | 'invalid' | 'withoutWal'> {
  const dbPath = `${path}/${DB_FILE}`;
  const walPath = `${path}/member/wal/${WAL_NAME}`;
  const db = yield { type: 'openSnapshot', path: dbPath };
  const found = db.type === 'snapshot' ? db.found : undefined;
  if (typeof found !== 'object') return found;
  const wal = yield { type: 'readFile', path: walPath };
  const files = new Map([[dbPath, found.data]]).set(walPath, (wal.type === 'file' && wal.data) || '');
  const directory = readRestoredDirectory(files, path);
  return directory === undefined ? 'withoutWal' : { ...found, bump: directory.bump };
}

/** Whether the line is meant for a member of the cluster on the page, which it then must not replace. */
function startsClusterMember(args: readonly string[], isRestored: boolean): boolean {
  const hasPeers = serverFlag(args, 'initial-cluster').includes(',') && startedMembersOf(args).length > 0;
  const isOurs = /^n[2-9]$/.test(serverFlag(args, 'name')) || /\bn\d\.etcd\b/.test(serverFlag(args, 'data-dir'));
  return startFlagOf(args) !== '' || hasPeers || (isOurs && !isRestored);
}

function* report({ message, hint }: FlagError): Program {
  yield* printError(utf8Encode(`${message}\n`));
  yield* emitHint(hint);
  return EXIT.error;
}

/** Go's syntax: one or two dashes, and the value after `=` or in the next word. */
function parseFlags(args: readonly string[]): Result<ReadonlyMap<string, string>, FlagError> {
  const flags = new Map<string, string>();
  for (let at = 0; at < args.length; at++) {
    const [, name, inlineValue] = /^--?([^=]+)(?:=(.*))?$/s.exec(args[at] ?? '') ?? [];
    if (name === undefined) return fail({ message: `"${args[at]}" is not a valid flag` });
    if (!FLAGS.includes(name)) return unsupported(`--${name}`);
    const value = inlineValue ?? args[++at];
    if (value === undefined) return fail({ message: `flag needs an argument: -${name}` });
    flags.set(name, value);
  }
  return ok(flags);
}

function urlsOf(flags: ReadonlyMap<string, string>): Result<MemberUrls, FlagError> {
  if (flags.has('listen-client-urls') && !flags.has('advertise-client-urls'))
    return fail({ message: '--advertise-client-urls is required when --listen-client-urls is set explicitly' });
  for (const [name, value] of flags) {
    const urls = name.endsWith('-urls') ? value.split(',') : [];
    if (urls.length > MAX_URLS || !urls.every((url) => CLIENT_URL.test(url))) return unsupported(`--${name} ${value}`);
  }
  return ok({ peerUrls: [DEFAULT_PEER_URL], clientUrls: (flags.get('advertise-client-urls') ?? DEFAULT_CLIENT_URL).split(',') });
}

function unsupported(what: string): Result<never, FlagError> {
  return fail({
    message: `etcd: ${what} is not supported here`,
    hint: SETTING_FLAGS.includes(what.slice(2))
      ? { code: 'clusterSetting', flag: what }
      : { code: what === '--initial-cluster' ? 'clusterSize' : 'singleMember' },
  });
}
