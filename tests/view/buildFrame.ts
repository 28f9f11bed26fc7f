/** Small frames for tests: a log is written as its terms, '1 1 2' holds three entries. */

import { type Chunks, chunkPush, createChunks } from '../../src/base/index.ts';
import { type ChangeNote, linkTable, plainPut } from '../../src/sim/index.ts';
import { withChanges } from '../../src/view/changes/changeList.ts';
import { compareCluster } from '../../src/view/changes/clusterChanges.ts';
import { createChangeState } from '../../src/view/fold/changeState.ts';
import { createRecording } from '../../src/view/fold/traceRecording.ts';
import { extendCommitted } from '../../src/view/frame/lookup.ts';
import {
  type CallFrame,
  type EntryText,
  type Flight,
  type Frame,
  type Island,
  initialConfig,
  type MemberFrame,
  NO_FAULTS,
} from '../../src/view/index.ts';

export function logOf(terms: string): Chunks<number> {
  const log = createChunks<number>(1);
  for (const term of terms.split(' ').filter((word) => word !== '')) chunkPush(log, Number(term));
  return log;
}

/** A running follower of n1 in the last term of its log, everything on disk, applied up to `commit`. */
export function memberOf(ordinal: number, terms: string, commit: number, more: Partial<MemberFrame> = {}): MemberFrame {
  const log = logOf(terms);
  return {
    ordinal,
    name: `n${ordinal}`,
    health: 'up',
    role: 'follower',
    term: Math.max(1, ...terms.split(' ').map(Number)),
    vote: 0,
    leader: 1,
    commitIndex: commit,
    appliedIndex: commit,
    durableIndex: log.end - 1,
    firstIndex: 1,
    snapshotsInstalled: 0,
    isVoter: true,
    isLearner: false,
    hasStarted: true,
    log,
    timerFrom: 0,
    timerAt: 1_000_000,
    votes: [],
    refusals: [],
    progress: [],
    heardAt: [],
    lastForwarded: undefined,
    changedAt: 0,
    since: 0,
    ...more,
  };
}

export function frameOf(members: readonly MemberFrame[], more: Partial<Frame> = {}): Frame {
  const count = members.length;
  const quorum = Math.floor(count / 2) + 1;
  const up = members.filter((member) => member.health === 'up');
  const leader = up.find((member) => member.role === 'leader');
  return {
    time: 0,
    members,
    cut: linkTable(() => false),
    linkCutAt: linkTable(() => 0),
    linkRestoredAt: linkTable(() => 0),
    walls: [],
    faults: NO_FAULTS,
    flights: [],
    calls: [],
    highestCommitIndex: Math.max(0, ...members.map((member) => member.commitIndex)),
    committed: committedOf(members),
    lastLeader: leader?.ordinal ?? 0,
    lastLedTerm: leader?.term ?? 0,
    islands: [
      islandOf(
        'A',
        up.map((member) => member.ordinal),
        count,
        leader?.ordinal ?? 0,
      ),
    ],
    quorum,
    config: initialConfig(count),
    environment: { latency: 10_000, jitter: 2_000, uneven: {}, diskSync: 2_000, bandwidth: 10_000_000 },
    timing: { heartbeat: 100_000, electionTimeout: 1_000_000, slowestStep: 10_000, checkQuorum: true, preVote: true },
    unsafe: [],
    internalWrites: [],
    changeList: [],
    clusterFacts: createChangeState(count).cluster,
    oldData: [],
    leases: [],
    changesAt: new Map(),
    texts: new Map(),
    revisions: new Map(),
    revisionAt: new Map(),
    changes: new Map(),
    stores: [],
    statuses: [],
    entryOfCall: new Map(),
    operations: [],
    phaseTable: new Map(),
    callIndex: createRecording(1).callIndex,
    initialStore: { index: 0, values: new Map() },
    ...more,
  };
}

/** The committed terms, from a member that knows the commit. */
export function committedOf(members: readonly MemberFrame[]): Chunks<number> {
  const committed = logOf('');
  const mostCommitted = [...members].sort((a, b) => b.commitIndex - a.commitIndex)[0];
  if (mostCommitted !== undefined) extendCommitted(committed, mostCommitted.log, mostCommitted.commitIndex);
  return committed;
}

/** Three entries everywhere, and `leader` leads. */
export function quietFrame(count: number, leader: number, more: Partial<Frame> = {}): Frame {
  const role = (ordinal: number) => (ordinal === leader ? 'leader' : 'follower');
  return frameOf(
    Array.from({ length: count }, (_, i) => memberOf(i + 1, '1 1 1', 3, { role: role(i + 1), leader })),
    more,
  );
}

/** An append with one entry from n1 to n3, in flight from 1 to 11 ms. */
export function flightOf(more: Partial<Flight> = {}): Flight {
  return {
    id: 1,
    kind: 'append',
    from: 1,
    to: 3,
    term: 1,
    index: 4,
    count: 1,
    sentAt: 1_000,
    arrivesAt: 11_000,
    lostAt: undefined,
    carriesRead: false,
    ...more,
  };
}

export function islandOf(label: string, members: readonly number[], count: number, leader: number): Island {
  const needed = Math.floor(count / 2) + 1;
  return { label, members, needed, reached: members.length, hasQuorum: members.length >= needed, leader };
}

/** Cuts these links, each from its first member to its second. */
export function cutLinks(...links: readonly (readonly [number, number])[]): boolean[] {
  return linkTable((from, to) => links.some(([a, b]) => a === from && b === to));
}

/** Cuts every link between two sets of members. */
export function cutBetween(a: readonly number[], b: readonly number[]): boolean[] {
  return linkTable((from, to) => (a.includes(from) && b.includes(to)) || (b.includes(from) && a.includes(to)));
}

/** What entries did to keys: index, key, value (undefined = deleted). */
export function changesOf(...writes: readonly (readonly [number, string, string | undefined])[]): Frame['changes'] {
  const changes = new Map<string, ChangeNote[]>();
  for (const [index, key, value] of writes) changes.set(key, [...(changes.get(key) ?? []), { index, key, value }]);
  return changes;
}

export function textsOf(...texts: readonly EntryText[]): Map<string, EntryText> {
  return new Map(texts.map((text) => [`${text.term}/${text.index}`, text]));
}

/** A put that waits at a member, asked by client 1. */
export function callOf(member: number, more: Partial<CallFrame> = {}): CallFrame {
  const open = { state: 'open', endedAt: 0, answer: undefined } as const;
  return {
    id: 1,
    client: 1,
    member,
    kind: 'put',
    key: 'color',
    value: 'red',
    begunAt: 0,
    sentAt: 0,
    arrivesAt: 0,
    phase: more.index ? { type: 'appended', leader: member } : { type: 'sent' },
    index: 0,
    term: 0,
    deadline: 5_000_000,
    ...open,
    ...more,
  };
}

/** The frame with a list of changes: its open calls as commands, and all that differs from a healthy cluster. */
export function withChangeList(frame: Frame): Frame {
  const commands = frame.calls.map(
    ({ id, client }) => ({ type: 'action', sources: [], action: { is: 'call', members: [], text: '' }, call: id, client }) as const,
  );
  for (const { id, client, member } of frame.calls)
    frame.callIndex.log.open.set(id, { call: id, client, member, begunAt: 0, generation: 0, request: plainPut('color', 'red') });
  const { facts, changes } = compareCluster(createChangeState(frame.members.length).cluster, frame, commands);
  return { ...frame, clusterFacts: facts, changeList: withChanges([], changes, frame.time, frame.timing) };
}
