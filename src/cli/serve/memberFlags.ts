/**
 * The flags that change how members behave: the cluster settings, and further flags of etcd. `etcdFlags.ts` handles the rest of
 * etcd's flags.
 */
import { parseGoDuration } from '../../base/index.ts';
import { type FeatureGate, type ServerOptions as MemberOptions, optionsError } from '../../engine/server/index.ts';
import { applySettings, SETTINGS, type SettingError, type SettingValues } from '../../runs/index.ts';
import type { Scenario } from '../../sim/index.ts';
import { integerOption, type ParsedArgs, toBoolean, UsageError } from '../shared/parseArguments.ts';
import { autoCompactionOf } from './autoCompactionFlags.ts';

const OPTION_FLAGS = [
  'auth-token-ttl',
  'auto-compaction-mode',
  'auto-compaction-retention',
  'bcrypt-cost',
  'feature-gates',
  'max-learners',
  'max-request-bytes',
  'max-txn-ops',
  'strict-reconfig-check',
  'watch-progress-notify-interval',
] as const;

export const FLAGS: readonly string[] = [...SETTINGS.map(({ flag }) => flag), ...OPTION_FLAGS];

/** Those of {@link FLAGS} that need no value. */
export const BOOLEAN_FLAGS: readonly string[] = [
  ...SETTINGS.filter(({ domain }) => domain.kind === 'boolean').map(({ flag }) => flag),
  'strict-reconfig-check',
];

/** The cluster settings that were given, as typed. */
export function clusterSettingsOf({ values }: ParsedArgs): Partial<SettingValues> {
  return Object.fromEntries(SETTINGS.filter(({ flag }) => values.has(flag)).map(({ flag }) => [flag, values.get(flag)]));
}

/** Throws {@link UsageError}. */
export function withSettings(base: Scenario, settings: Partial<SettingValues>): Scenario {
  const applied = applySettings(base, settings);
  if (applied.ok) return applied.value;
  throw new UsageError(applied.error.map((error) => describeError(error, settings[error.flag] ?? '')).join('; '));
}

function describeError(error: SettingError, text: string): string {
  if (error.code === 'ratio') return error.message;
  if (error.code === 'logs') return `--${error.flag} leaves out a member that has a preset log`;
  const { domain } = error;
  const expecting = (expected: string) => `--${error.flag} is ${expected}, not "${text}"`;
  if (domain.kind === 'boolean') return expecting('true or false');
  if (domain.kind === 'choice') return expecting(`one of ${domain.choices.join(', ')}`);
  const kind = domain.kind === 'integer' ? 'an integer' : 'a number with at most 3 decimals';
  return expecting(`${kind} from ${domain.min} to ${domain.max}`);
}

/** Throws {@link UsageError}. */
export function memberOptionsOf(args: ParsedArgs): MemberOptions {
  const autoCompaction = autoCompactionOf(args.values.get('auto-compaction-mode'), args.values.get('auto-compaction-retention'));
  const has = (flag: (typeof OPTION_FLAGS)[number]) => args.values.has(flag);
  const options: MemberOptions = {
    ...(autoCompaction && { autoCompaction }),
    ...(has('auth-token-ttl') && { authTokenTtl: integerOption(args, 'auth-token-ttl', 0, 1, 2 ** 31) }),
    ...(has('bcrypt-cost') && { bcryptCost: integerOption(args, 'bcrypt-cost', 0, 4, 31) }),
    ...(has('feature-gates') && { featureGates: featureGatesOf(args.values.get('feature-gates') ?? '') }),
    ...(has('max-learners') && { maxLearners: integerOption(args, 'max-learners', 0, 1, 9) }),
    ...(has('max-request-bytes') && { maxRequestBytes: integerOption(args, 'max-request-bytes', 0, 1, 2 ** 28) }),
    ...(has('max-txn-ops') && { maxTxnOps: integerOption(args, 'max-txn-ops', 0, 1, 1_000_000) }),
    ...(has('strict-reconfig-check') && { strictReconfigCheck: args.values.get('strict-reconfig-check') === 'true' }),
    ...(has('watch-progress-notify-interval') && {
      watchProgressNotifyInterval: timeOf(args, 'watch-progress-notify-interval'),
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
