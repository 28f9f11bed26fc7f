/** Creates the run that a served cluster starts from: a new cluster, a restored store, or a run file. */
import { chunkPush, chunkSlice, chunkTruncate } from '../../base/index.ts';
import { createKv, snapshotKv } from '../../engine/kv/index.ts';
import { encodeSnapshotFile, type ServerOptions as MemberOptions, type StateSnapshot } from '../../engine/server/index.ts';
import type { SavedRun, SettingValues } from '../../runs/index.ts';
import {
  advanceInline,
  createInlineRun,
  freshScenario,
  type InlineRun,
  leaderInline,
  type Scenario,
  SECOND,
  TICK,
} from '../../sim/index.ts';
import { exceedsRunFile } from './encodeRunFile.ts';
import { withSettings } from './memberFlags.ts';

/**
 * Virtual time before the ports open: a leader is elected, and members have been connected long enough to allow reconfiguration.
 */
const HEAD_START = 10 * SECOND;

/** Latencies of loopback and a fast disk, in µs: a response takes about as long as its computation. */
const FAST_TIMINGS = { latency: 50, jitter: 10, clientLatency: 1, diskSync: 50 } as const;

export interface ServedRunOptions {
  readonly settings?: Partial<SettingValues> | undefined;
  readonly members: number;
  readonly seed: number;
  /** By ordinal - 1. */
  readonly clientPorts: readonly number[];
  /** Server flags of all members; omitted: etcd's defaults. */
  readonly options?: MemberOptions;
  /** The store to restore; undefined: an empty one. */
  readonly snapshot: StateSnapshot | undefined;
}

export function createServedRun({
  members,
  seed,
  clientPorts,
  options = {},
  settings = {},
  snapshot,
}: ServedRunOptions): InlineRun {
  const configured = withSettings(
    { ...freshScenario(members, seed), ...FAST_TIMINGS, options, boot: 'etcd', clientPorts },
    settings,
  );
  // The first election takes up to two election timeouts.
  const headStart = HEAD_START + 2 * Math.max(0, (configured.options?.electionTimeout ?? 0) - 2 * SECOND);
  const scenario: Scenario = { ...configured, epoch: Date.now() - headStart / 1_000 };
  if (snapshot === undefined) {
    const run = createInlineRun(scenario);
    advanceInline(run, headStart);
    return run;
  }
  const run = createRestoredRun(scenario, snapshot);
  // Advances only until there is a leader, because this time counts against the leases.
  while (leaderInline(run) === 0 && run.kernel.now < headStart) advanceInline(run, run.kernel.now + TICK);
  advanceInline(run, run.kernel.now + TICK);
  return run;
}

/**
 * A store that is too large for a scenario goes directly onto the members' disks. The scenario's snapshot then lacks the keys,
 * so the scenario alone does not replay the run.
 */
function createRestoredRun(scenario: Scenario, state: StateSnapshot): InlineRun {
  if (!exceedsRunFile(state)) return createInlineRun({ ...scenario, snapshot: encodeSnapshotFile(state) });
  const run = createInlineRun({ ...scenario, snapshot: encodeSnapshotFile({ ...state, kv: snapshotKv(createKv()) }) });
  for (const { disk } of run.kernel.members) {
    const records = chunkSlice(disk.records, 0, disk.records.end);
    chunkTruncate(disk.records, 0);
    for (const record of records)
      chunkPush(disk.records, record.type === 'snapshot' ? { ...record, state: { ...record.state, kv: state.kv } } : record);
  }
  return run;
}

/** Replays a run up to the moment at which it opens. */
export function replayRun({ scenario, journal, place }: SavedRun, clientPorts: readonly number[]): InlineRun {
  const run = createInlineRun({ ...scenario, clientPorts }, { journal: journal.filter(({ at }) => at <= place.at) });
  advanceInline(run, place.at + 1);
  return run;
}
