/**
 * Lets `serve` start with a command line that was written for etcd 3.6 (etcd-io/etcd:server/etcdmain/help.go). Each of etcd's flags
 * is applied (`memberFlags.ts`), translated to a flag of ours, reported as having no effect, or refused with what to use instead.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type KnownOptions, type ParsedArgs, UsageError } from '../shared/parseArguments.ts';
import { BOOLEAN_FLAGS, FLAGS } from './memberFlags.ts';
import { createFolder } from './outputFiles.ts';

const names = (list: string): readonly string[] => list.split(/\s+/);

/** Name of the `--keep` file in a `--data-dir`. */
const KEEP_FILE = 'etcdscope.keep';

/** Names, peer networking, storage tuning, logs and diagnostics: the members share one process and a simulated network and disk. */
const WITHOUT_EFFECT =
  names(`name advertise-client-urls initial-advertise-peer-urls listen-peer-urls initial-cluster initial-cluster-state
  initial-cluster-token initial-election-tick-advance raft-read-timeout raft-write-timeout peer-cert-file peer-key-file
  peer-client-cert-file peer-client-key-file peer-client-cert-auth peer-trusted-ca-file peer-auto-tls peer-crl-file
  peer-cert-allowed-cn peer-cert-allowed-hostname peer-skip-client-san-verification self-signed-cert-validity cipher-suites
  tls-min-version tls-max-version cors host-whitelist auth-token enable-grpc-gateway max-concurrent-streams
  grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout socket-reuse-port socket-reuse-address wal-dir
  max-snapshots max-wals memory-mlock unsafe-no-fsync backend-bbolt-freelist-type backend-batch-interval backend-batch-limit
  bootstrap-defrag-threshold-megabytes compaction-batch-limit compaction-sleep-interval corrupt-check-time
  initial-corrupt-check compact-hash-check-enabled compact-hash-check-time txn-mode-write-with-shared-buffer
  stop-grpc-service-on-defrag downgrade-check-time v2-deprecation logger log-level log-outputs log-format enable-log-rotation
  log-rotation-config-json warning-apply-duration warning-unary-request-duration metrics enable-pprof
  enable-distributed-tracing distributed-tracing-address distributed-tracing-service-name distributed-tracing-instance-id
  distributed-tracing-sampling-rate`);

/** Flags that cannot be honored, with the reason and the alternative. */
const REFUSED: readonly (readonly [flags: readonly string[], why: string])[] = [
  [
    names(`cert-file key-file client-cert-file client-key-file client-cert-auth client-crl-file client-cert-allowed-hostname
  trusted-ca-file auto-tls`),
    'there is no TLS; clients connect by http at --port N',
  ],
  [
    names(`discovery discovery-token discovery-endpoints discovery-dial-timeout discovery-request-timeout discovery-keepalive-time
  discovery-keepalive-timeout discovery-insecure-transport discovery-insecure-skip-tls-verify discovery-cert discovery-key
  discovery-cacert discovery-user discovery-password discovery-fallback discovery-proxy discovery-srv discovery-srv-name`),
    'all members run in this process; --members N says how many',
  ],
  [names('listen-client-http-urls listen-metrics-urls'), 'a member serves gRPC, JSON and /metrics at one port, --port N'],
  [names('enable-lease-checkpoint enable-lease-checkpoint-persist'), 'use --feature-gates LeaseCheckpoint=true'],
  [['force-new-cluster'], 'every start with --keep FILE forms a new cluster, of --members N'],
  [['config-file'], 'give the settings as flags; --help lists them'],
];

const BOOLEANS = [
  ...BOOLEAN_FLAGS,
  ...names(`initial-election-tick-advance peer-client-cert-auth peer-auto-tls peer-skip-client-san-verification enable-grpc-gateway
  socket-reuse-port socket-reuse-address memory-mlock unsafe-no-fsync initial-corrupt-check compact-hash-check-enabled
  txn-mode-write-with-shared-buffer stop-grpc-service-on-defrag enable-log-rotation enable-pprof enable-distributed-tracing
  client-cert-auth auto-tls discovery-insecure-transport discovery-insecure-skip-tls-verify enable-lease-checkpoint
  enable-lease-checkpoint-persist force-new-cluster`),
];

/** Flags without effect that accept only some values. */
const VALID: Readonly<Record<string, readonly [values: RegExp, otherwise: string]>> = {
  'initial-cluster': [/^([^=,]+)=[^,]+(,\1=[^,]+)*$/, 'all members run in this process; --members N says how many'],
  'initial-cluster-state': [/^new$/, 'serve cannot join another cluster; --members N says how many members it starts'],
  'auth-token': [/^simple$/, 'serve issues simple tokens only; --auth-token-ttl sets their lifetime'],
  'log-level': [/^(debug|info|warn|error|dpanic|panic|fatal)$/, 'the levels are debug, info, warn, error, panic and fatal'],
};

/** etcd 3.6 still accepts many flags under their older names, which have this prefix. */
const EXPERIMENTAL = 'experimental-';
const withOlderNames = (flags: readonly string[]) => flags.flatMap((flag) => [flag, EXPERIMENTAL + flag]);
const ALL = [...FLAGS, 'data-dir', 'listen-client-urls', ...WITHOUT_EFFECT, ...REFUSED.flatMap(([flags]) => flags)];

export const ETCD_OPTIONS: Required<KnownOptions> = {
  flags: [],
  values: withOlderNames(ALL.filter((flag) => !BOOLEANS.includes(flag))),
  booleans: withOlderNames(BOOLEANS),
  singleDash: withOlderNames(ALL),
};

/**
 * Replaces etcd's flags by ours, and creates the `--data-dir`. Throws {@link UsageError}.
 * @param warn takes a line for standard error
 */
export function translateEtcdFlags(args: ParsedArgs, warn: (line: string) => void): ParsedArgs {
  const values = new Map<string, string>();
  const ignored: string[] = [];
  for (const [typed, value] of args.values) {
    const flag = typed.replace(EXPERIMENTAL, '');
    const why = REFUSED.find(([flags]) => flags.includes(flag))?.[1];
    if (why !== undefined && value !== 'false') throw new UsageError(`--${typed} is not supported: ${why}`);
    const [valid, advice] = VALID[flag] ?? [];
    if (valid?.test(value) === false) throw new UsageError(`--${typed} ${value} is not supported: ${advice}`);
    if (WITHOUT_EFFECT.includes(flag)) ignored.push(`--${typed}`);
    else values.set(flag, value);
  }
  const translate = (flag: string, serveFlag: string, convert: (value: string) => string) => {
    const value = values.get(flag);
    if (value === undefined) return;
    if (values.has(serveFlag)) throw new UsageError(`either --${flag} or --${serveFlag}`);
    values.set(serveFlag, convert(value));
  };
  translate('listen-client-urls', 'port', (urls) => portOf(urls, warn));
  translate('data-dir', 'keep', keepFileIn);
  if (ignored.length > 0) warn(`no effect here: ${ignored.join(', ')} (members are n1, n2, … in one process; see --members)`);
  return { ...args, values };
}

function portOf(urls: string, warn: (line: string) => void): string {
  const found = urls.split(',').map((url) => /^http:\/\/(127\.0\.0\.1|localhost|0\.0\.0\.0|\[::\]):(\d+)$/.exec(url.trim()));
  const port = found[0]?.[2];
  if (port === undefined || Number(port) > 65_535 || found.some((url) => url?.[2] !== port))
    throw new UsageError(
      `--listen-client-urls ${urls} is not supported: a member listens at one port of http://127.0.0.1, --port N`,
    );
  if (/0\.0\.0\.0|\[::\]/.test(urls)) warn('--listen-client-urls: listening on 127.0.0.1 only');
  return port;
}

function keepFileIn(folder: string): string {
  if (existsSync(join(folder, 'member', 'snap', 'db')))
    throw new UsageError(
      `--data-dir ${folder} holds a real etcd's data, which serve cannot read: use another folder, or --keep FILE`,
    );
  try {
    createFolder(folder);
  } catch (error) {
    throw new UsageError(`--data-dir ${folder}: ${error instanceof Error ? error.message : error}`);
  }
  return join(folder, KEEP_FILE);
}
