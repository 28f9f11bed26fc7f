/** etcd's flags that change how members behave. `etcdFlags.ts` handles the rest of etcd's flags. */
import { parseGoDuration } from '../../base/index.ts';
import { type FeatureGate, type ServerOptions as MemberOptions, optionsError } from '../../engine/server/index.ts';
import { MILLISECOND, type Scenario } from '../../sim/index.ts';
import { integerOption, type ParsedArgs, toBoolean, UsageError } from '../shared/parseArguments.ts';
import { autoCompactionOf } from './autoCompactionFlags.ts';

export const FLAGS = [
  'auth-token-ttl',
  'auto-compaction-mode',
  'auto-compaction-retention',
  'bcrypt-cost',
  'election-timeout',
  'feature-gates',
  'heartbeat-interval',
  'max-learners',
  'max-request-bytes',
  'max-txn-ops',
  'pre-vote',
  'quota-backend-bytes',
  'snapshot-catchup-entries',
  'snapshot-count',
  'strict-reconfig-check',
  'watch-progress-notify-interval',
] as const;

/** Those of {@link FLAGS} that need no value. */
export const BOOLEAN_FLAGS: readonly string[] = ['pre-vote', 'strict-reconfig-check'];

/** The flags that a scenario holds outside its `options`. */
export type ClusterSettings = Partial<Pick<Scenario, 'preVote' | 'quotaBytes' | 'catchUpEntries' | 'snapshotCount'>>;

/** Throws {@link UsageError}. */
export function clusterSettingsOf(words: ParsedArgs): ClusterSettings {
  const has = (flag: (typeof FLAGS)[number]) => words.values.has(flag);
  const integer = (flag: (typeof FLAGS)[number], min: number) => integerOption(words, flag, 0, min, Number.MAX_SAFE_INTEGER);
  return {
    ...(has('pre-vote') && { preVote: words.values.get('pre-vote') === 'true' }),
    ...(has('quota-backend-bytes') && { quotaBytes: integer('quota-backend-bytes', -1) }),
    ...(has('snapshot-catchup-entries') && { catchUpEntries: integer('snapshot-catchup-entries', 0) }),
    // To etcd, 0 means the default.
    ...(integer('snapshot-count', 0) > 0 && { snapshotCount: integer('snapshot-count', 0) }),
  };
}

/** Throws {@link UsageError}. */
export function memberOptionsOf(words: ParsedArgs): MemberOptions {
  const autoCompaction = autoCompactionOf(words.values.get('auto-compaction-mode'), words.values.get('auto-compaction-retention'));
  const has = (flag: (typeof FLAGS)[number]) => words.values.has(flag);
  const options: MemberOptions = {
    ...(autoCompaction && { autoCompaction }),
    ...(has('auth-token-ttl') && { authTokenTtl: integerOption(words, 'auth-token-ttl', 0, 1, 2 ** 31) }),
    ...(has('bcrypt-cost') && { bcryptCost: integerOption(words, 'bcrypt-cost', 0, 4, 31) }),
    ...(has('feature-gates') && { featureGates: featureGatesOf(words.values.get('feature-gates') ?? '') }),
    ...(has('election-timeout') && { electionTimeout: integerOption(words, 'election-timeout', 0, 1, 50_000) * MILLISECOND }),
    ...(has('heartbeat-interval') && { heartbeatInterval: integerOption(words, 'heartbeat-interval', 0, 1, 10_000) * MILLISECOND }),
    ...(has('max-learners') && { maxLearners: integerOption(words, 'max-learners', 0, 1, 9) }),
    ...(has('max-request-bytes') && { maxRequestBytes: integerOption(words, 'max-request-bytes', 0, 1, 2 ** 28) }),
    ...(has('max-txn-ops') && { maxTxnOps: integerOption(words, 'max-txn-ops', 0, 1, 1_000_000) }),
    ...(has('strict-reconfig-check') && { strictReconfigCheck: words.values.get('strict-reconfig-check') === 'true' }),
    ...(has('watch-progress-notify-interval') && {
      watchProgressNotifyInterval: timeOf(words, 'watch-progress-notify-interval'),
    }),
  };
  const fault = optionsError(options);
  if (fault !== undefined) throw new UsageError(fault);
  return options;
}

const GATES: readonly FeatureGate[] = ['LeaseCheckpoint', 'LeaseCheckpointPersist'];
/** etcd's other gates concern its storage and sockets, which are simulated here. */
const GATES_WITHOUT_EFFECT: readonly string[] = [
  'CompactHashCheck',
  'InitialCorruptCheck',
  'SetMemberLocalAddr',
  'StopGRPCServiceOnDefrag',
  'TxnModeWriteWithSharedBuffer',
];

/** @param list `LeaseCheckpoint=true,…` */
function featureGatesOf(list: string): readonly FeatureGate[] {
  const known = [...GATES, ...GATES_WITHOUT_EFFECT];
  const states = new Map<string, boolean>();
  for (const pair of list.split(',')) {
    const [name = '', value = ''] = pair.split('=').map((part) => part.trim());
    if (!known.includes(name)) throw new UsageError(`--feature-gates knows ${known.join(', ')}, not "${name}"`);
    states.set(name, toBoolean(value, `--feature-gates ${name}`));
  }
  return GATES.filter((gate) => states.get(gate));
}

/** µs. */
function timeOf({ values }: ParsedArgs, name: string): number {
  const value = values.get(name) ?? '';
  const time = parseGoDuration(value);
  if (!time.ok || time.value < 1 || !Number.isSafeInteger(time.value))
    throw new UsageError(`--${name} is a duration such as 10s, not "${value}"`);
  return time.value;
}
