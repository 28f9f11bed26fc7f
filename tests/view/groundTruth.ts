/**
 * The ground truth, read from the real members: their logs, terms and votes, the disks of stopped ones, and the links. It computes
 * everything by brute force, independently of the view's code.
 */
import { formatHex } from '../../src/base/index.ts';
import { DEFAULT_RANGE_OPTIONS, range } from '../../src/engine/kv/index.ts';
import { type Message, raftFirstIndex, raftLastIndex, raftTermAt } from '../../src/engine/raft/index.ts';
import { type Action, type InlineRun, type MessageRule, machineOf, SECOND, TICK, wallClockError } from '../../src/sim/index.ts';

/** The faults of a member's process and machine. */
interface Condition {
  /** It runs, and is neither paused nor blocked in an fsync of an election timeout or more. */
  readonly isActive: boolean;
  readonly isPaused: boolean;
  readonly isShuttingDown: boolean;
  /** It waits for an fsync on a faulty disk. */
  readonly isInSync: boolean;
  /** Of a faulty disk, µs; Infinity if it is stalled. */
  readonly syncTime: number | undefined;
  readonly clockRate: number;
  readonly wallClockError: number;
}

export interface MemberState extends Condition {
  readonly ordinal: number;
  readonly isUp: boolean;
  readonly role: 'leader' | 'candidate' | 'pre-candidate' | 'follower';
  readonly term: number;
  /** Ordinals; 0 = none. */
  readonly vote: number;
  readonly leader: number;
  readonly committed: number;
  readonly applied: number;
  /** The value of a key in its store; undefined = no such key. */
  readonly valueOf: (key: string) => string | undefined;
  /** Its store refuses puts. */
  readonly isFull: boolean;
  /** For a stopped member, the log on its disk. */
  readonly last: number;
  /** The first index that is not compacted. */
  readonly first: number;
  /** 0 where it has no entry. */
  readonly termAt: (index: number) => number;
  /** Highest index that a crash would leave. */
  readonly onDisk: number;
  /** Match index of each member, by ordinal, including itself. */
  readonly matches: ReadonlyMap<number, number>;
  /** The votes that it received in its last campaign. */
  readonly granted: readonly number[];
  /** When its election timer expires, µs; 0 = never. */
  readonly electionDeadline: number;
  /** Its connections by ordinal, with their start time, µs. */
  readonly connected: ReadonlyMap<number, number>;
}

export interface Truth {
  /** µs */
  readonly now: number;
  readonly memberStates: readonly MemberState[];
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
  /** Whether what one sends to another is lost. */
  readonly isCut: (from: number, to: number) => boolean;
  /** A partition is among the causes that cut the link, in either direction. */
  readonly isWalled: (a: number, b: number) => boolean;
  readonly rules: readonly MessageRule[];
  readonly isolatedClients: ReadonlySet<number>;
  /** A pause, a disk or a clock may have held back a member's timers. */
  readonly hasLostTicks: boolean;
  /** The Raft messages in flight. */
  readonly messages: readonly InFlight[];
  readonly runHistory: RunHistory;
  /** The running members, for rules that read their stores and leases. */
  readonly hosts: InlineRun['hosts'];
}

export interface InFlight {
  /** Ordinals. */
  readonly from: number;
  readonly to: number;
  readonly message: Message;
}

/** State accumulated over the run. */
export interface RunHistory {
  /** Term of each entry that any member ever knew to be committed, by index. */
  readonly committedTerms: Map<number, number>;
  /** The terms of the uncommitted entries that each member last held, because a commit may compact them at once. */
  readonly held: Map<string, number>;
  /** The latest configuration that any member has applied, even one that has stopped since, and its applied index. */
  config: Pick<Truth, 'voters' | 'outgoing' | 'learners'>;
  configIndex: number;
  /** The clients' requests, by call. */
  readonly calls: Map<number, RecordedCall>;
  /** Each member's vote by term, because a stopped member cannot be queried. */
  readonly votes: Map<number, Map<number, number>>;
  /** The members whose process has run, by ordinal. */
  readonly ran: Set<number>;
  /** When each member last asked for votes, by ordinal, µs. */
  readonly asked: Map<number, number>;
  /** When each term got its leader, µs. */
  readonly led: Map<number, number>;
  /** The leader of each term, as an ordinal. */
  readonly won: Map<number, number>;
  /** Each lease by its id in hex: its last keys and its last deadline at a leader, µs. */
  readonly leases: Map<string, { readonly keys: readonly string[]; readonly endsAt: number }>;
  /** Every MsgAppResp with a rejection that was seen in flight, in order. */
  readonly rejections: Map<Message, InFlight>;
  /** For each sentence that said something would never happen: a check whether it has. */
  readonly neverClaims: Map<string, (runHistory: RunHistory) => boolean>;
}

export function createRunHistory(): RunHistory {
  return {
    committedTerms: new Map(),
    held: new Map(),
    config: { voters: [], outgoing: [], learners: [] },
    configIndex: 0,
    calls: new Map(),
    votes: new Map(),
    ran: new Set(),
    asked: new Map(),
    led: new Map(),
    won: new Map(),
    leases: new Map(),
    rejections: new Map(),
    neverClaims: new Map(),
  };
}

/** Earlier sentences that have turned out false. */
export function broken({ runHistory }: Truth): readonly string[] {
  return [...runHistory.neverClaims].filter(([, hasHappened]) => hasHappened(runHistory)).map(([sentence]) => sentence);
}

export interface RecordedCall {
  readonly words: string;
  readonly client: number;
  readonly request: Extract<Action, { type: 'call' }>['request'];
  /** Ordinal of the member that it was sent to. */
  readonly at: number;
  /** undefined = it is open. */
  readonly endedAt: number | undefined;
  /** The latest response that a member sent. */
  readonly result: 'ok' | 'error' | 'compareFailed' | undefined;
  /** Its latest log entry. */
  readonly entry: { readonly term: number; readonly index: number } | undefined;
}

const ROLES = {
  StateLeader: 'leader',
  StateCandidate: 'candidate',
  StatePreCandidate: 'pre-candidate',
  StateFollower: 'follower',
} as const;

function conditionOf({ kernel, hosts }: InlineRun, ordinal: number): Condition {
  const { isPaused = false, isShuttingDown = false } = kernel.members[ordinal - 1] ?? {};
  const { clock, syncTime: setting } = machineOf(kernel.machines, ordinal);
  const syncTime = setting === 'stall' ? Number.POSITIVE_INFINITY : setting;
  const isInSync = syncTime !== undefined && hosts.get(ordinal)?.sync !== undefined;
  return {
    isActive: hosts.has(ordinal) && !isPaused && !(isInSync && syncTime >= SECOND),
    isPaused,
    isShuttingDown,
    isInSync,
    syncTime,
    clockRate: clock.rate,
    wallClockError: wallClockError(clock, kernel.now - 1),
  };
}

export function truthOf(run: InlineRun, runHistory: RunHistory): Truth {
  const { kernel, hosts } = run;
  const placeOf = (id: string) => kernel.places.get(id as never) ?? 0; // a member's id, or the zero id
  const memberStates = kernel.members.map(({ ordinal, disk }): MemberState => {
    const host = hosts.get(ordinal);
    const raft = host?.member.raft;
    if (host === undefined || raft === undefined) {
      const terms = new Map<number, number>();
      let [first, last] = [1, 0];
      for (let at = disk.records.start; at < disk.records.end; at++) {
        const record = disk.records.chunks[Math.floor(at / 256) - disk.records.firstChunk]?.[at % 256];
        if (record?.type === 'snapshot') {
          [first, last] = [record.snapshot.index + 1, record.snapshot.index];
          terms.set(last, record.snapshot.term);
        }
        if (record?.type !== 'entries') continue;
        for (const { index, term } of record.entries) {
          terms.set(index, term);
          last = index;
        }
      }
      const none = {
        role: 'follower',
        term: 0,
        vote: 0,
        leader: 0,
        committed: 0,
        applied: 0,
        valueOf: () => undefined,
        isFull: false,
        matches: new Map(),
        granted: [],
        electionDeadline: 0,
        connected: new Map(),
      } as const;
      return {
        ordinal,
        isUp: false,
        ...conditionOf(run, ordinal),
        ...none,
        first,
        last,
        onDisk: last,
        termAt: (index) => (index > last ? 0 : (terms.get(index) ?? 0)),
      };
    }
    return {
      ordinal,
      isUp: true,
      ...conditionOf(run, ordinal),
      role: ROLES[raft.role],
      term: raft.term,
      vote: placeOf(raft.vote),
      leader: placeOf(raft.lead),
      committed: raft.log.committed,
      applied: host.member.appliedIndex,
      valueOf: (key) => {
        const found = range(host.member.kv, { ...DEFAULT_RANGE_OPTIONS, key, rangeEnd: '' });
        return found.ok ? found.value.kvs[0]?.value : undefined;
      },
      isFull: host.member.alarms.some(({ alarm }) => alarm === 'nospace'),
      first: raftFirstIndex(raft),
      last: raftLastIndex(raft),
      termAt: (index) => raftTermAt(raft, index) ?? 0,
      onDisk: Math.min(raftLastIndex(raft), raft.log.unstable.offset - 1),
      granted: [...raft.tracker.votes].filter(([, isGranted]) => isGranted).map(([id]) => placeOf(id)),
      electionDeadline:
        raft.role === 'StateLeader'
          ? 0
          : host.nextTick +
            Math.max(0, raft.randomizedElectionTimeout - raft.electionElapsed - 1) *
              Math.ceil(TICK / machineOf(kernel.machines, ordinal).clock.rate),
      connected: new Map([...host.member.links.peers].map(([id, { since }]) => [placeOf(id), since])),
      matches: new Map(raft.tracker.progress.map(({ id, matchIndex }) => [placeOf(id), matchIndex])),
    };
  });
  const cutLinks = new Set(kernel.network.links.filter(({ causes }) => causes.length > 0).map(({ from, to }) => `${from}>${to}`));
  const drawn = new Set(
    kernel.journal.flatMap(({ action }) => (action.type === 'cut' && action.wall !== undefined ? [action.cause] : [])),
  );
  const newest = [...hosts.values()].sort((a, b) => b.member.appliedIndex - a.member.appliedIndex)[0];
  if (newest !== undefined && newest.member.appliedIndex >= runHistory.configIndex) {
    const { config } = newest.member.raft.tracker;
    runHistory.configIndex = newest.member.appliedIndex;
    const [voters, outgoing, learners] = [config.voters, config.votersOutgoing, config.learners].map((ids) => ids.map(placeOf));
    runHistory.config = { voters: voters ?? [], outgoing: outgoing ?? [], learners: learners ?? [] };
  }
  return {
    now: kernel.now,
    memberStates,
    ...runHistory.config,
    rules: kernel.messageFaults.rules,
    isolatedClients: new Set([...kernel.clients].flatMap(([number, { client }]) => (client.isIsolated ? [number] : []))),
    hasLostTicks: kernel.machines !== undefined || kernel.journal.some(({ action }) => action.type === 'pause'),
    messages: kernel.members.flatMap(({ ordinal: to, inbox }) =>
      inbox.flatMap(({ from, input }) => (input.type === 'message' ? { from, to, message: input.message } : [])),
    ),
    runHistory,
    hosts,
    isCut: (from, to) => cutLinks.has(`${from}>${to}`),
    isWalled: (a, b) =>
      kernel.network.links.some(
        ({ from, to, causes }) =>
          ((from === a && to === b) || (from === b && to === a)) && causes.some((cause) => drawn.has(cause)),
      ),
  };
}

export function stateOf({ memberStates }: Truth, ordinal: number): MemberState {
  const one = memberStates[ordinal - 1];
  if (one === undefined) throw new Error(`there is no n${ordinal}`);
  return one;
}

/** Both run and hear each other. */
export function areConnected(truth: Truth, a: number, b: number): boolean {
  return stateOf(truth, a).isActive && stateOf(truth, b).isActive && (a === b || !(truth.isCut(a, b) || truth.isCut(b, a)));
}

export function isMajority({ voters, outgoing }: Truth, of: readonly number[]): boolean {
  return [voters, outgoing].every(
    (half) => half.length === 0 || 2 * half.filter((voter) => of.includes(voter)).length > half.length,
  );
}

/** All members that it reaches, including itself. */
export function reachableFrom(truth: Truth, member: number): readonly number[] {
  return truth.memberStates.map(({ ordinal }) => ordinal).filter((other) => areConnected(truth, member, other));
}

export function allVoters({ voters, outgoing }: Truth): readonly number[] {
  return [...new Set([...voters, ...outgoing])].sort((a, b) => a - b);
}

export function leaders({ memberStates }: Truth): readonly MemberState[] {
  return memberStates.filter(({ isActive, role }) => isActive && role === 'leader').sort((a, b) => b.term - a.term);
}

/** Whether the cluster survives these failures: the latest leader keeps a majority, or another member can be elected. */
export function survivesLossOf(truth: Truth, lost: readonly number[]): boolean {
  const [leader] = leaders(truth);
  return truth.memberStates.some((candidate) => {
    const { ordinal } = candidate;
    if (lost.includes(ordinal) || !candidate.isActive) return false;
    const left = reachableFrom(truth, ordinal).filter((other) => !lost.includes(other));
    if (ordinal === leader?.ordinal) return isMajority(truth, left);
    if (!allVoters(truth).includes(ordinal)) return false;
    return isMajority(
      truth,
      left.filter((voter) => !isNewer(stateOf(truth, voter), candidate)),
    );
  });
}

/** Of two logs: the one would refuse the other its vote. */
export function isNewer(one: MemberState, other: MemberState): boolean {
  const [a, b] = [one.termAt(one.last), other.termAt(other.last)];
  return a > b || (a === b && one.last > other.last);
}

/** The voters, running or not, whose log would get the votes of a majority. Raft §5.4.1. */
export function electable(truth: Truth): readonly MemberState[] {
  const voters = allVoters(truth);
  const supporters = (candidate: MemberState) => voters.filter((voter) => !isNewer(stateOf(truth, voter), candidate));
  return voters.map((voter) => stateOf(truth, voter)).filter((candidate) => isMajority(truth, supporters(candidate)));
}

/** The number of leading entries that a member shares with the leader. A compacted entry is the committed one. */
export function sharedEntries({ runHistory }: Truth, one: MemberState, leader: MemberState): number {
  const termIn = ({ first, termAt }: MemberState, index: number) =>
    index < first ? runHistory.committedTerms.get(index) : termAt(index);
  let shared = 0;
  while (shared < Math.min(one.last, leader.last) && termIn(one, shared + 1) === termIn(leader, shared + 1)) shared++;
  return shared;
}

/** How many running voters may fail, whichever they are; -1 = the cluster is already unavailable. */
export function mayFail(truth: Truth): number {
  const running = allVoters(truth).filter((voter) => stateOf(truth, voter).isActive);
  const lastOf = ({ ordinal, last, termAt, role, term }: MemberState) =>
    `${ordinal} ${last} ${termAt(last)} ${role === 'leader' ? term : ''}`;
  const situation = JSON.stringify([
    running.map((voter) => [lastOf(stateOf(truth, voter)), reachableFrom(truth, voter)]),
    truth.voters,
    truth.outgoing,
  ]);
  const known = TOLERANCE_CACHE.get(situation);
  if (known !== undefined) return known;
  const fewest = [...Array(1 << running.length).keys()]
    .map((bits) => running.filter((_, i) => (bits >> i) & 1))
    .filter((lost) => !survivesLossOf(truth, lost))
    .reduce((least, lost) => Math.min(least, lost.length), Number.POSITIVE_INFINITY);
  TOLERANCE_CACHE.set(situation, fewest - 1);
  return fewest - 1;
}

/** Cached by situation, because thousands of moments are alike. */
const TOLERANCE_CACHE = new Map<string, number>();

/** Records what the members know to be committed, the leader's leases, and the rejections in flight. */
export function remember({ memberStates, runHistory, hosts, messages }: Truth): void {
  for (const sent of messages)
    if (sent.message.type === 'MsgAppResp' && sent.message.reject) runHistory.rejections.set(sent.message, sent);
  for (const { leases, lessor } of [...hosts.values()].map(({ member }) => member)) {
    for (const [id, endsAt] of lessor.endsAt)
      runHistory.leases.set(formatHex(id), { keys: [...(leases.byId.get(id)?.keys ?? [])], endsAt });
  }
  for (const { ordinal, isUp, term, vote, committed, last, termAt } of memberStates) {
    if (vote !== 0) runHistory.votes.set(term, (runHistory.votes.get(term) ?? new Map()).set(ordinal, vote));
    const termOf = (index: number) => termAt(index) || (runHistory.held.get(`${ordinal}/${index}`) ?? 0);
    for (let index = committed; isUp && index > 0 && !runHistory.committedTerms.has(index) && termOf(index) > 0; index--) {
      runHistory.committedTerms.set(index, termOf(index));
    }
    for (let index = committed + 1; isUp && index <= last; index++) runHistory.held.set(`${ordinal}/${index}`, termAt(index));
  }
}
