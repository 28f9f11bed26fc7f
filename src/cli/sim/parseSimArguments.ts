/** Parses and validates the arguments of `etcdscope sim`. */
import { availableParallelism } from 'node:os';
import { suggestName } from '../../base/index.ts';
import { conflictingSwitches, isUnsafeSwitch, SECOND, type SimTime, UNSAFE_SWITCHES, type UnsafeSwitch } from '../../sim/index.ts';
import {
  integerOption,
  type KnownOptions,
  MAX_SEED,
  type ParsedArgs,
  quotaOption,
  toInteger,
  UsageError,
} from '../shared/parseArguments.ts';
import { FAULT_KINDS, type FaultKind, type PlanOptions } from './randomPlan.ts';

export interface SeedOptions {
  /** Both included. */
  readonly seeds: { readonly first: number; readonly last: number };
  readonly isJson: boolean;
  /** Number of processes that run seeds. */
  readonly jobs: number;
}

export type SimConfig = SeedOptions &
  (
    | { readonly type: 'plans'; readonly common: Omit<PlanOptions, 'seed'> }
    /** The seed chooses the faults, and what is omitted here. */
    | { readonly type: 'chaos'; readonly common: Omit<PlanOptions, 'seed' | 'faults' | 'members'> & { readonly members?: number } }
    /** `members` undefined: chosen by the seed. */
    | { readonly type: 'lives'; readonly members: number | undefined; readonly duration: SimTime }
  );

export const SIM_OPTIONS: KnownOptions = {
  flags: ['json', 'help', 'lives', 'list', 'search', 'claims'],
  values: [
    'seed',
    'seeds',
    'members',
    'duration',
    'faults',
    'clients',
    'rate',
    'storage',
    'quota',
    'jobs',
    'run',
    'max-rows',
    'unsafe',
    'preset',
    'timeout',
    'out',
  ],
};
/** More runs than this are summarized in batches, and use all cores. */
export const MAX_LISTED_RUNS = 50;
const MAX_DURATION = 3_600 * SECOND;

/** Throws {@link UsageError}. */
export function readSeedOptions(args: ParsedArgs): SeedOptions {
  const [extra] = args.operands;
  if (extra !== undefined) throw new UsageError(`unexpected word ${extra}`);
  const seeds = seedsOf(args);
  const count = seeds.last - seeds.first + 1;
  const jobs = integerOption(args, 'jobs', count > MAX_LISTED_RUNS ? availableParallelism() : 1, 1, 1_024);
  return { seeds, isJson: args.flags.has('json'), jobs: Math.min(jobs, count) };
}

/** Throws {@link UsageError}. */
export function readSimConfig(args: ParsedArgs): SimConfig {
  const shared = readSeedOptions(args);
  if (args.flags.has('lives')) {
    const conflicting = ['faults', 'clients', 'rate', 'storage', 'quota', 'unsafe'].find((option) => args.values.has(option));
    if (conflicting !== undefined) throw new UsageError(`--lives cannot be combined with --${conflicting}`);
    const members = args.values.has('members') ? integerOption(args, 'members', 5, 1, 9) : undefined;
    return { ...shared, type: 'lives', members, duration: durationOf(args.values.get('duration') ?? '30s') };
  }
  const members = integerOption(args, 'members', 5, 1, 9);
  const storage = storageOf(args.values.get('storage') ?? 'sync');
  const faults = args.values.get('faults') ?? 'crash,cut,partition';
  const common = {
    duration: durationOf(args.values.get('duration') ?? '20s'),
    clients: integerOption(args, 'clients', 4, 1, 50),
    rate: integerOption(args, 'rate', 10, 0, 1_000),
    quotaBytes: quotaOption(args),
    unsafe: unsafeOption(args),
  };
  if (faults !== 'chaos') return { ...shared, type: 'plans', common: { ...common, members, storage, faults: faultsOf(faults) } };
  const overrides = { ...(args.values.has('members') && { members }), ...(args.values.has('storage') && { storage }) };
  return { ...shared, type: 'chaos', common: { ...common, ...overrides } };
}

function seedsOf(args: ParsedArgs): { readonly first: number; readonly last: number } {
  const range = args.values.get('seeds');
  if (range === undefined) {
    const seed = integerOption(args, 'seed', 1, 0, MAX_SEED);
    return { first: seed, last: seed };
  }
  if (args.values.has('seed')) throw new UsageError('either --seed or --seeds');
  const match = /^(\d+)\.\.(\d+)$/.exec(range);
  if (match === null) throw new UsageError(`--seeds is like 1..200, not "${range}"`);
  const first = toInteger(match[1] ?? '', '--seeds', 0, MAX_SEED);
  const last = toInteger(match[2] ?? '', '--seeds', 0, MAX_SEED);
  if (last < first) throw new UsageError(`--seeds ${range} is empty`);
  return { first, last };
}

export function durationOf(text: string, option = '--duration'): SimTime {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m)$/.exec(text);
  const unit = { ms: SECOND / 1_000, s: SECOND, m: 60 * SECOND }[match?.[2] ?? ''];
  const duration = unit === undefined ? Number.NaN : Math.round(Number(match?.[1]) * unit);
  if (!(duration > 0 && duration <= MAX_DURATION)) {
    throw new UsageError(`${option} is like 20s, 500ms or 2m, up to an hour, not "${text}"`);
  }
  return duration;
}

/** The switches that `--unsafe` names. */
export function unsafeOption(args: ParsedArgs): readonly UnsafeSwitch[] {
  const names = (args.values.get('unsafe')?.split(',') ?? []).map((name) => {
    if (isUnsafeSwitch(name)) return name;
    const suggestion = suggestName(name, UNSAFE_SWITCHES);
    if (suggestion !== undefined) throw new UsageError(`--unsafe does not know "${name}"; did you mean ${suggestion}?`);
    throw new UsageError(`--unsafe knows ${UNSAFE_SWITCHES.join(', ')}, not "${name}"`);
  });
  const conflict = conflictingSwitches(names);
  if (conflict !== undefined) throw new UsageError(`--unsafe: ${conflict.join(' and ')} replace the same rule; choose one of them`);
  return names;
}

function storageOf(text: string): 'sync' | 'async' {
  if (text !== 'sync' && text !== 'async') throw new UsageError(`--storage is sync or async, not "${text}"`);
  return text;
}

function faultsOf(text: string): ReadonlySet<FaultKind> {
  if (text === 'none') return new Set();
  if (text === 'all') return new Set(FAULT_KINDS);
  return new Set(
    text.split(',').map((word) => {
      const kind = FAULT_KINDS.find((known) => known === word);
      if (kind === undefined) throw new UsageError(`--faults knows ${FAULT_KINDS.join(', ')}, all, chaos and none, not "${word}"`);
      return kind;
    }),
  );
}
