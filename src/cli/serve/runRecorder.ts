/**
 * Records the actions of a served run for `--save`, in bounded memory. The journal is split into segments, each with the store that
 * it started from, and only the last two stay. A recording that lacks the first segment starts from a new cluster with that store.
 */
import { captureState, type Member, type StateSnapshot } from '../../engine/server/index.ts';
import { isSlowedLink } from '../../runs/index.ts';
import {
  type Action,
  faultsOfMachine,
  type InlineRun,
  type JournalEntry,
  type Scenario,
  SECOND,
  type SimTime,
  trimJournal,
} from '../../sim/index.ts';
import { newestMember } from './keepWriter.ts';

/** A segment ends at this many actions, or when its requests carry this many bytes. */
const MAX_SEGMENT_ACTIONS = 25_000;
const MAX_SEGMENT_BYTES = 16_000_000;
/** Time for a cluster that starts from a store to elect a leader. */
const HEAD_START: SimTime = 10 * SECOND;

interface Segment {
  readonly from: SimTime;
  /** undefined: the store that the scenario starts with. */
  readonly state: StateSnapshot | undefined;
  /** Actions that reproduce the faults in effect at `from`. */
  readonly faults: readonly Action[];
  readonly actions: JournalEntry[];
}

/** The run from some moment until now. */
export interface ServedRecording {
  readonly scenario: Scenario;
  /** The store to start from, in place of the scenario's. */
  readonly state: StateSnapshot | undefined;
  readonly journal: readonly JournalEntry[];
  readonly end: SimTime;
}

export interface Recorder {
  /** Call after every advance, with the actions that it carried out. */
  record(actions: readonly JournalEntry[]): void;
  /** The time from which the run can be replayed; 0: from its start. */
  startTime(): SimTime;
  /** The run from {@link startTime} on. */
  recording(): ServedRecording;
  /** The current store and faults, without requests; undefined if no member has ever run. */
  current(): ServedRecording | undefined;
}

/** @param initialState the store that the run started from, if it is too large to be in the scenario */
export function createRecorder(run: InlineRun, initialState?: StateSnapshot): Recorder {
  const { kernel } = run;
  let segments: readonly [Segment, ...Segment[]] = [
    { from: 0, state: initialState, faults: [], actions: kernel.journal.slice(0, kernel.done) },
  ];
  let forgotten = trimJournal(kernel, 0);
  let segmentBytes = 0;
  /** Stays referenced after it has crashed, so that the store is known while all members are down. */
  let newest: Member | undefined = newestMember(run);
  let newestGeneration = kernel.membership.generation;

  function segmentFromNow(): Segment | undefined {
    return newest && { from: kernel.now, state: captureState(newest), faults: faultsOf(run), actions: [] };
  }

  function recordingOf({ from, state, faults }: Segment, actions: readonly JournalEntry[]): ServedRecording {
    const shift = state === undefined ? 0 : HEAD_START - from;
    const all = [...faults.map((action) => ({ at: from, action })), ...actions];
    const journal = all.map(({ at, action }, order) => ({ at: at + shift, order, action }));
    return { scenario: kernel.scenario, state, journal, end: kernel.now + shift };
  }

  return {
    record(actions) {
      const running = newestMember(run);
      const { generation } = kernel.membership;
      if (running !== undefined && (generation > newestGeneration || running.appliedIndex >= (newest?.appliedIndex ?? 0))) {
        newest = running;
        newestGeneration = generation;
      }
      const segment = segments.at(-1);
      if (actions.length === 0 || segment === undefined) return;
      for (const entry of actions) {
        segment.actions.push(entry);
        if (entry.action.type === 'call') segmentBytes += payloadSize(entry.action.request);
      }
      forgotten = trimJournal(kernel, forgotten);
      const isFull = segment.actions.length >= MAX_SEGMENT_ACTIONS || segmentBytes >= MAX_SEGMENT_BYTES;
      const next = isFull ? segmentFromNow() : undefined;
      if (next === undefined) return;
      segments = [segment, next];
      segmentBytes = 0;
    },
    startTime: () => segments[0].from,
    recording: () =>
      recordingOf(
        segments[0],
        segments.flatMap(({ actions }) => actions),
      ),
    current() {
      const segment = segmentFromNow();
      return segment && recordingOf(segment, []);
    },
  };
}

/** Actions that bring the members and links of a healthy cluster into their current condition. */
function faultsOf({ kernel }: InlineRun): readonly Action[] {
  const faults: Action[] = [];
  for (const { ordinal, isUp, dataDir, isPaused } of kernel.members) {
    if (ordinal > kernel.scenario.members) continue;
    faults.push(...faultsOfMachine(kernel.machines, ordinal, kernel.now));
    if (!isUp) faults.push({ type: 'crash', member: ordinal });
    else if (isPaused) faults.push({ type: 'pause', member: ordinal });
    if (dataDir === 'wiped') faults.push({ type: 'wipe', member: ordinal });
  }
  for (const link of kernel.network.links) {
    const { from, to, causes, latency } = link;
    if (from === to) continue;
    const links = [[from, to]] as const;
    for (const cause of causes) faults.push({ type: 'cut', cause, links });
    if (isSlowedLink(link, kernel.scenario)) faults.push({ type: 'slow', links, latency });
  }
  for (const { order: _order, ...rule } of kernel.messageFaults.rules) faults.push(rule);
  if (kernel.workload !== undefined) {
    const { rate, reads, keys } = kernel.workload;
    faults.push({ type: 'workload', rate, reads, keys });
  }
  return faults;
}

/** The total length of all strings in a request, including compares and nested transactions. */
function payloadSize(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce((sum: number, field) => sum + payloadSize(field), 0);
}
