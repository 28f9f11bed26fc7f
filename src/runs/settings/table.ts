/**
 * The table of cluster settings, which feeds the page's dialog, the flags of `serve` and the validation of both. A setting is named
 * by its flag, has its value as text, and is stored in existing fields of the scenario.
 */
import { fail, ok, type Result } from '../../base/index.ts';
import { electionTicks, optionsError, tickIntervalOf } from '../../engine/server/index.ts';
import { areLogsPossible, MAX_MEMBERS, MILLISECOND, type Scenario } from '../../sim/index.ts';
import { NETWORK_NAMES, presetNetwork, presetOf } from './networkPresets.ts';

export type SettingFlag =
  | 'members'
  | 'pre-vote'
  | 'check-quorum'
  | 'heartbeat-interval'
  | 'election-timeout'
  | 'snapshot-count'
  | 'snapshot-catchup-entries'
  | 'quota-backend-bytes'
  | 'fsync-time'
  | 'one-entry'
  | 'network';

export type SettingValues = Readonly<Record<SettingFlag, string>>;

export type SettingDomain =
  | { readonly kind: 'boolean' }
  /** A `decimal` has up to three places. */
  | { readonly kind: 'integer' | 'decimal'; readonly min: number; readonly max: number; readonly unit?: 'ms' | 'bytes' }
  | { readonly kind: 'choice'; readonly choices: readonly string[] };

export interface Setting {
  readonly flag: SettingFlag;
  readonly isEtcdFlag: boolean;
  readonly domain: SettingDomain;
  read(scenario: Scenario): number | boolean | string;
  /** @param value in the domain */
  write(scenario: Scenario, value: string): Partial<Scenario>;
}

export type SettingError = { readonly flag: SettingFlag } & (
  | { readonly code: 'domain'; readonly domain: SettingDomain }
  /** The election timeout is shorter than five heartbeats, which are `least` ms. `message` is etcd's. */
  | { readonly code: 'ratio'; readonly least: number; readonly message: string }
  /** The scenario's preset logs name a member that would be missing. */
  | { readonly code: 'logs' }
);

/** The value of `network` for latencies that match no preset. Applying it keeps them. */
export const CUSTOM_NETWORK = 'custom';

const BOOLEAN = { kind: 'boolean' } as const;
const COUNT = { kind: 'integer', min: 0, max: Number.MAX_SAFE_INTEGER } as const;
/** To etcd, 0 means these defaults. */
const DEFAULT_SNAPSHOT_COUNT = 10_000;
const DEFAULT_CATCH_UP_ENTRIES = 5_000;

/** In the order of application: the network's zones depend on the members. */
export const SETTINGS: readonly Setting[] = [
  {
    flag: 'members',
    isEtcdFlag: false,
    domain: { kind: 'integer', min: 1, max: MAX_MEMBERS },
    read: ({ members }) => members,
    write: (_, value) => ({ members: Number(value) }),
  },
  {
    flag: 'pre-vote',
    isEtcdFlag: true,
    domain: BOOLEAN,
    read: ({ preVote }) => preVote,
    write: (_, value) => ({ preVote: value === 'true' }),
  },
  {
    flag: 'check-quorum',
    isEtcdFlag: false,
    domain: BOOLEAN,
    read: ({ checkQuorum }) => checkQuorum,
    write: (_, value) => ({ checkQuorum: value === 'true' }),
  },
  {
    flag: 'heartbeat-interval',
    isEtcdFlag: true,
    // A fifth of the longest election timeout.
    domain: { kind: 'integer', min: 1, max: 10_000, unit: 'ms' },
    read: ({ options }) => tickIntervalOf(options) / MILLISECOND,
    write: ({ options }, value) => ({ options: { ...options, heartbeatInterval: Number(value) * MILLISECOND } }),
  },
  {
    flag: 'election-timeout',
    isEtcdFlag: true,
    // etcd: maxElectionMs.
    domain: { kind: 'integer', min: 5, max: 50_000, unit: 'ms' },
    read: ({ options }) => (options?.electionTimeout ?? 1_000 * MILLISECOND) / MILLISECOND,
    write: ({ options }, value) => ({ options: { ...options, electionTimeout: Number(value) * MILLISECOND } }),
  },
  {
    flag: 'snapshot-count',
    isEtcdFlag: true,
    domain: COUNT,
    read: ({ snapshotCount }) => snapshotCount,
    write: (_, value) => ({ snapshotCount: Number(value) || DEFAULT_SNAPSHOT_COUNT }),
  },
  {
    flag: 'snapshot-catchup-entries',
    isEtcdFlag: true,
    domain: COUNT,
    read: ({ catchUpEntries }) => catchUpEntries,
    write: (_, value) => ({ catchUpEntries: Number(value) || DEFAULT_CATCH_UP_ENTRIES }),
  },
  {
    flag: 'quota-backend-bytes',
    isEtcdFlag: true,
    domain: { ...COUNT, min: -1, unit: 'bytes' },
    read: ({ quotaBytes = 0 }) => Math.max(-1, quotaBytes),
    write: (_, value) => ({ quotaBytes: Number(value) }),
  },
  {
    flag: 'fsync-time',
    isEtcdFlag: false,
    domain: { kind: 'decimal', min: 0, max: 10_000, unit: 'ms' },
    read: ({ diskSync }) => diskSync / MILLISECOND,
    write: (_, value) => ({ diskSync: Math.round(Number(value) * MILLISECOND) }),
  },
  {
    flag: 'one-entry',
    isEtcdFlag: false,
    domain: BOOLEAN,
    read: ({ oneEntry = false }) => oneEntry,
    write: (_, value) => ({ oneEntry: value === 'true' }),
  },
  {
    flag: 'network',
    isEtcdFlag: false,
    domain: { kind: 'choice', choices: NETWORK_NAMES },
    read: (scenario) => presetOf(scenario) ?? CUSTOM_NETWORK,
    write({ members }, value) {
      const name = NETWORK_NAMES.find((each) => each === value);
      return name === undefined ? {} : presetNetwork(name, members);
    },
  },
];

export function settingsOf(scenario: Scenario): SettingValues {
  return Object.fromEntries(SETTINGS.map(({ flag, read }) => [flag, String(read(scenario))])) as SettingValues; // a row per flag
}

/** The settings whose values differ. */
export function changedSettings(a: Scenario, b: Scenario): readonly Setting[] {
  return SETTINGS.filter(({ read }) => read(a) !== read(b));
}

/**
 * The scenario with the given settings, or what is wrong with them. A setting that keeps its value leaves its fields as they are.
 */
export function applySettings(base: Scenario, given: Partial<SettingValues>): Result<Scenario, readonly SettingError[]> {
  const before = settingsOf(base);
  const errors: SettingError[] = [];
  let scenario = base;
  for (const { flag, domain, read, write } of SETTINGS) {
    const text = given[flag] ?? before[flag];
    const value = text === before[flag] ? text : parseValue(domain, text);
    if (value === undefined) errors.push({ flag, code: 'domain', domain });
    else if (value !== String(read(scenario))) scenario = { ...scenario, ...write(scenario, value) };
  }
  const hasTiming = !errors.some(({ flag }) => flag === 'heartbeat-interval' || flag === 'election-timeout');
  const message = hasTiming ? optionsError(scenario.options ?? {}) : undefined;
  if (message !== undefined)
    errors.push({ flag: 'election-timeout', code: 'ratio', least: (5 * tickIntervalOf(scenario.options)) / MILLISECOND, message });
  if (!areLogsPossible(scenario)) errors.push({ flag: 'members', code: 'logs' });
  return errors.length > 0 ? fail(errors) : ok(withScaledTimeouts(scenario, base));
}

/** The value in its plain spelling, or undefined if it is not in the domain. */
function parseValue(domain: SettingDomain, typed: string): string | undefined {
  // NFKC converts the full-width characters of a Chinese input method, except for its full stop.
  const text = typed.normalize('NFKC').replace('。', '.').replace('−', '-').trim();
  if (domain.kind === 'boolean') return ['true', 'false'].find((each) => each === text);
  if (domain.kind === 'choice') return domain.choices.find((each) => each === text);
  const [, whole, fraction = ''] = /^(-?(?:\d+|[1-9]\d{0,2}(?:,\d{3})+))(\.\d{1,3})?$/.exec(text) ?? [];
  if (whole === undefined || (fraction !== '' && domain.kind === 'integer')) return undefined;
  const value = Number(whole.replaceAll(',', '') + fraction);
  return value >= domain.min && value <= domain.max ? String(value) : undefined;
}

/** Pinned election timeouts are in ticks. Unscaled, they would override a changed election timeout. */
function withScaledTimeouts(scenario: Scenario, base: Scenario): Scenario {
  const factor = electionTicks(scenario.options) / electionTicks(base.options);
  if (factor === 1 || scenario.electionTimeouts === undefined) return scenario;
  const scaled = Object.entries(scenario.electionTimeouts).map(([member, ticks]) => [
    member,
    ticks.map((each) => Math.max(1, Math.round(each * factor))),
  ]);
  return { ...scenario, electionTimeouts: Object.fromEntries(scaled) };
}
