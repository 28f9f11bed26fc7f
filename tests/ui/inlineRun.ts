/**
 * Runs for UI tests: the page's real `Run` over the real engine, with the bus and the historian in the test's own thread. The bus
 * responds synchronously, so an action is in the frame when `act` returns. Each scene opens paused at its key moment; n1 is elected
 * first, in term 2.
 */
import { utf8Encode, ZERO_ID } from '../../src/base/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  digestsInline,
  freshScenario,
  initialStoreOf,
  type JournalEntry,
  packRows,
  type Scenario,
  SECOND,
  type SimTime,
  type StopAt,
  traceDigest,
} from '../../src/sim/index.ts';
import { startHistorian } from '../../src/workers/historian/historian.ts';
import type { Run } from '../../src/workers/index.ts';
import { openPageRun } from '../../src/workers/mainThread/runImplementation.ts';
import type { Batch } from '../../src/workers/shared/protocol.ts';
import type { RunSetup } from '../../src/workers/shared/runSetup.ts';
import { awaitAfterFile } from '../cleanup/backgroundWork.ts';

type Script = readonly (readonly [seconds: number, action: Action])[];

export function put(call: number, member: number, key: string, value: string): Action {
  const flags = { lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false };
  const request = { type: 'put', key: utf8Encode(key), value: utf8Encode(value), ...flags } as const;
  return {
    type: 'call',
    client: 1,
    call,
    endpoints: [member],
    request,
    timeout: 5 * SECOND,
    requireLeader: false,
    text: `put ${key} ${value}`,
  };
}

const crash = (member: number): Action => ({ type: 'crash', member });
const ACROSS = [1, 2].flatMap((a) => [3, 4, 5].flatMap((b) => [[a, b] as const, [b, a] as const]));
const WRITES: Script = [[1.5, put(1, 1, 'name', 'etcd')]];
const GREEN: Script = [[3, put(2, 1, 'color', 'green')]];
const PARTITION: Script = [
  [2.15, { type: 'cut', cause: 'wall:1', links: ACROSS, wall: { x1: 0.44, y1: 0, x2: 0.36, y2: 1 } }],
  [2.3, put(2, 1, 'color', 'red')],
  [3.5, put(3, 4, 'color', 'blue')],
];

const SCENES = {
  /** With empty logs, before the first election. */
  booting: { script: [], end: 0.5, boot: 'lean' },
  /** A put is on the leader's disk and on its way to the followers. */
  open: { script: GREEN, end: 3.005 },
  /** The same run, with the playhead in its past. */
  past: { script: GREEN, end: 3.005, playhead: 1.6 },
  single: { script: GREEN, end: 3.002, members: 1 },
  stopped: { script: [[2, crash(5)], ...GREEN], end: 3.005 },
  /** The leader has crashed, and n4 requests votes. */
  election: { script: [[2.05, crash(1)]], end: 3.268 },
  noquorum: {
    script: [
      [2, crash(2)],
      [2.1, crash(5)],
      [2.2, crash(1)],
    ],
    end: 4.5,
  },
  /** n1 and n2 are cut off, and n1 does not know yet that n4 leads term 3. Each has accepted a put. */
  partition: { script: PARTITION, end: 3.505 },
  healed: { script: [...PARTITION, [3.55, { type: 'heal', cause: 'wall:1', links: ACROSS }]], end: 3.8 },
} satisfies Record<string, { script: Script; end: number; playhead?: number; members?: number; boot?: 'lean' }>;

export type Scene = keyof typeof SCENES;

/** In ticks of 100 ms: n1 wins the first election and n4 the second. As leader, n1 checks its quorum every 10 ticks. */
const ELECTION_TIMEOUTS = [[10], [19], [19], [12], [19]];

export function createSceneRun(scene: Scene): Run {
  const { script, end, playhead, members, boot } = { members: 5, boot: 'etcd' as const, playhead: undefined, ...SCENES[scene] };
  const electionTimeouts = Object.fromEntries(ELECTION_TIMEOUTS.slice(0, members).map((ticks, i) => [i + 1, ticks]));
  const scenario = { ...freshScenario(members, 1), boot, jitter: 0, electionTimeouts };
  const journal = [...WRITES, ...script].map(([seconds, action], order) => ({ at: Math.round(seconds * SECOND), order, action }));
  const run = openInlineRun(scenario, journal, Math.round(end * SECOND));
  if (playhead !== undefined) run.seek(playhead * SECOND);
  return run;
}

/** Opens any run, paused at `openAt`. Unless it `actsAtOnce`, an action waits for the next advance, as on the page. */
export function openInlineRun(
  scenario: Scenario,
  journal: readonly JournalEntry[],
  openAt: SimTime,
  { actsAtOnce = true } = {},
): Run {
  return openInlineSetup({ scenario, journal, openAt, nextCall: 10, exampleCalls: 0, pacing: 'horizons' }, actsAtOnce);
}

export function openInlineSetup(setup: RunSetup, actsAtOnce = false): Run {
  const { scenario, journal, openAt } = setup;
  const cluster = createInlineRun(scenario, { journal });
  const advance = (until: SimTime, stop?: StopAt): Batch => {
    const { rows, ...rest } = advanceInline(cluster, until, stop);
    return { now: cluster.kernel.now, rows: packRows(rows), hash: traceDigest(cluster.kernel.hash), ...rest };
  };
  let isDisposed = false;
  let hasHistorian = false;
  function startWorker(): Worker {
    hasHistorian = true;
    return { postMessage: startHistorian, terminate() {} } as unknown as Worker; // the historian's client uses no other method
  }
  const run = openPageRun({ ...setup, prebuiltBatch: advance(openAt) }, startWorker, ({ onBatch }) => ({
    start: async () => initialStoreOf(scenario),
    advance: async (until, stop) => onBatch(advance(until, stop)),
    act(action) {
      actInline(cluster, action);
      if (actsAtOnce) onBatch(advance(cluster.kernel.now + 1));
    },
    withdrawExamples() {},
    whenActionsRecorded: async () => {},
    isBusy: () => false,
    digests: async () => digestsInline(cluster),
    abandonAdvances() {},
    dispose() {
      isDisposed = true;
    },
  }));
  run.pause();
  awaitAfterFile(async () => {
    if (isDisposed) return;
    // Queries are answered in order, so this waits for the open ones. Without a historian, it would start one and replay the run.
    if (hasHistorian) await run.query('digests', 0).finally(run.dispose);
    else run.dispose();
  });
  return run;
}
