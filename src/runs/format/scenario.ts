/**
 * Shape of the scenario. Its defaults are declared here and not taken from `freshScenario`, so that a file that omits a field still
 * describes the same run after `freshScenario` changes.
 */
import {
  decodeSnapshotFile,
  optionsError,
  type RestoreOptions,
  readRestoreOptions,
  type ServerOptions,
} from '../../engine/server/index.ts';
import {
  areLogsPossible,
  conflictingSwitches,
  MAX_MEMBERS,
  MILLISECOND,
  type PresetLog,
  type Scenario,
  switchesOf,
  UNSAFE_SWITCHES,
  type UnsafeSwitch,
  withSwitches,
} from '../../sim/index.ts';
import { MAX_BCRYPT_COST, MAX_PRESET_TERM } from '../model/limits.ts';
import type { FormatVersion } from '../model/savedRun.ts';
import { BYTES, duration, MEMBER, NUMBER, TEXT } from '../notation/sharedShapes.ts';
import { type Fields, list, optional, record, required, variants, withDefault } from '../validation/containers.ts';
import { flag, integer, scaled, word } from '../validation/scalars.ts';
import {
  type CheckContext,
  childContextOf,
  errorAt,
  isObject,
  type Json,
  type Shape,
  type ShapeError,
} from '../validation/shape.ts';
import { byLink, byMember } from './perMemberSettings.ts';

const COUNT = integer(1, Number.MAX_SAFE_INTEGER);
/** A pinned election timeout in ticks. etcd draws from 10 to 19; a large value keeps a member from campaigning. */
const TICKS = integer(10, 100_000);

/** A term in a preset log. */
const TERM = integer(1, MAX_PRESET_TERM);
const LOG = record<PresetLog>({
  terms: required(list(TERM, { most: 1_000 }), 'Term of each entry; the entry at index 3 of term 2 is: put i3 t2'),
  term: required(TERM, 'Current term'),
  vote: withDefault(integer(0, MAX_MEMBERS), 0, 'The member it voted for in that term; 0: none'),
  commit: withDefault(integer(0, 1_000), 0, 'The last index that it knows to be committed'),
});

const OPTIONS = record<ServerOptions>({
  heartbeatInterval: optional(duration(1), 'In seconds; default: 0.1'),
  electionTimeout: optional(duration(1), 'In seconds; default: 1'),
  logLevel: optional(word('debug', 'info')),
  autoCompaction: optional(
    variants<'mode', NonNullable<ServerOptions['autoCompaction']>>('mode', {
      periodic: record({ period: required(duration(1), 'Seconds') }),
      revision: record({ retention: required(COUNT) }),
    }),
  ),
  bcryptCost: optional(integer(4, MAX_BCRYPT_COST)),
  authToken: optional(TEXT, 'As etcd’s --auth-token'),
  authTokenTtl: optional(COUNT, 'Seconds'),
  maxTxnOps: optional(COUNT),
  maxRequestBytes: optional(COUNT),
  watchProgressNotifyInterval: optional(duration(1), 'Seconds'),
  strictReconfigCheck: optional(flag),
  maxLearners: optional(COUNT),
  featureGates: optional(list(word('LeaseCheckpoint', 'LeaseCheckpointPersist'), { most: 2 })),
});

const RESTORE = record<RestoreOptions>({ bumpRevision: withDefault(NUMBER, 0), markCompacted: withDefault(flag, false) });

const VERSION_1_FIELDS: Fields<Omit<Scenario, 'unsafe' | 'dialsEveryPeer' | 'firstMemberUrls'>> = {
  seed: withDefault(integer(1 - 2 ** 32, 2 ** 32 - 1), 1, 'Seed of all randomness'),
  members: withDefault(MEMBER, 5, 'Number of founding members'),
  epoch: withDefault(scaled(1_000, 0, 2 ** 52), 1_767_225_600_000, 'Wall time at the start, in seconds since 1970'),
  latency: withDefault(duration(1), 10 * MILLISECOND, 'From member to member, one way, in seconds'),
  jitter: withDefault(duration(0), 2 * MILLISECOND, 'Maximum deviation from the latency, in seconds'),
  uneven: withDefault(byLink(duration(1)), {}, 'Links that differ: { "1-3": 0.08 } both ways, "1>3" one way, in seconds'),
  clientLatency: withDefault(duration(1), 1 * MILLISECOND, 'Between a client and a member, one way, in seconds'),
  diskSync: withDefault(duration(0), 2 * MILLISECOND, 'Duration of a disk sync, in seconds'),
  storageWrites: withDefault(word('sync', 'async'), 'sync'),
  preVote: withDefault(flag, true),
  checkQuorum: withDefault(flag, true),
  boot: withDefault(word('lean', 'etcd'), 'etcd', 'Whether the log begins as a real etcd’s, or empty'),
  snapshotCount: withDefault(COUNT, 10_000),
  catchUpEntries: withDefault(integer(0, Number.MAX_SAFE_INTEGER), 5_000),
  electionTimeouts: optional(
    byMember(list(TICKS, { least: 1, most: 1_000 })),
    'By member: { "2": [15, 12] }, in ticks of 0.1 seconds',
  ),
  logs: optional(byMember(LOG), 'Initial logs, by member; only where boot is lean'),
  oneEntry: optional(flag, 'Whether an append carries one entry at most'),
  options: optional(OPTIONS, 'Flags of the members’ processes'),
  quotaBytes: withDefault(NUMBER, 0, 'Of each member’s store, in bytes; 0: 2 GiB; below 0: none'),
  bandwidth: withDefault(COUNT, 10_000_000, 'Bytes of a snapshot that a link carries in a second'),
  naming: withDefault(word('explorer', 'loopback'), 'explorer'),
  clientPorts: optional(list(integer(1, 65_535), { most: MAX_MEMBERS }), 'The members’ client ports on 127.0.0.1, in order'),
  snapshot: optional(BYTES, 'A file from snapshot save that the members start from'),
  restoreOptions: optional(RESTORE),
};

/** In a file, `unsafe` may also name `no-check-quorum`, and have any order. */
type WrittenScenario = Omit<Scenario, 'unsafe' | 'dialsEveryPeer'> & { readonly unsafe?: readonly UnsafeSwitch[] };

const UNSAFE = optional(list(word(...UNSAFE_SWITCHES), { most: UNSAFE_SWITCHES.length }), 'Switches, at most one for each rule');

const URLS = required(list(TEXT, { least: 1, most: 9 }));
const FIRST_MEMBER_URLS = optional(
  record<NonNullable<Scenario['firstMemberUrls']>>({ peerUrls: URLS, clientUrls: URLS }),
  'The URLs of n1, which decide its id',
);

const FIELDS: Fields<WrittenScenario> = { ...VERSION_1_FIELDS, unsafe: UNSAFE, firstMemberUrls: FIRST_MEMBER_URLS };
export const SCENARIO_KEYS: readonly string[] = Object.keys(FIELDS);

export function scenarioVersionOf({ unsafe, firstMemberUrls }: Scenario): FormatVersion {
  return unsafe === undefined && firstMemberUrls === undefined ? 1 : 2;
}

export function scenarioShape(version: FormatVersion): Shape<Scenario> {
  const fields: Shape<WrittenScenario> = version === 1 ? record(VERSION_1_FIELDS) : record(FIELDS);
  const read = (json: Json): Scenario => {
    const { unsafe = [], ...scenario } = fields.read(json);
    return withSwitches(scenario, [...switchesOf(scenario), ...unsafe]);
  };
  return {
    ...fields,
    read,
    check(json, context) {
      const newer = version === 1 && isObject(json) ? ['unsafe', 'firstMemberUrls'].find((field) => field in json) : undefined;
      if (newer !== undefined) return errorAt(childContextOf(context, newer), { code: 'version', version: 2 });
      return fields.check(json, context) ?? checkConsistency(read(json), context);
    },
  };
}

/** Checks the constraints that span several fields. */
function checkConsistency(scenario: Scenario, context: CheckContext): ShapeError | undefined {
  const { latency, jitter, uneven, options, snapshot, restoreOptions } = scenario;
  if (latency <= jitter) return errorAt(childContextOf(context, 'latency'), { code: 'latency' });
  if (Object.values(uneven).some((time) => time <= jitter)) return errorAt(childContextOf(context, 'uneven'), { code: 'latency' });
  if (!areLogsPossible(scenario)) return errorAt(childContextOf(context, 'logs'), { code: 'logs' });
  const switches = conflictingSwitches(switchesOf(scenario));
  if (switches !== undefined) return errorAt(childContextOf(context, 'unsafe'), { code: 'conflict', switches });
  const why = options && optionsError(options);
  if (why !== undefined) return errorAt(childContextOf(context, 'options'), { code: 'flags', why });
  const saved = snapshot === undefined ? undefined : decodeSnapshotFile(snapshot);
  if (saved?.ok === false) return errorAt(childContextOf(context, 'snapshot'), { code: 'snapshot' });
  if (restoreOptions === undefined) return undefined;
  const { bumpRevision, markCompacted } = restoreOptions;
  const isValid = saved !== undefined && readRestoreOptions(String(bumpRevision), markCompacted, saved.value.kv.revision).ok;
  return isValid ? undefined : errorAt(childContextOf(context, 'restoreOptions'), { code: 'snapshot' });
}
