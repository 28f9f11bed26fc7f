/**
 * A scripted fault-injection cluster: messages are reordered, lost and duplicated, writes are delayed or torn, members crash and
 * restart from their synced state, and others join and leave. The script determines everything, so a failing one can be shrunk and
 * printed. The safety properties are checked after each step (safetyChecker.ts).
 */
import {
  advance,
  appendToStorage,
  applyConfChange,
  applySnapshot,
  type ConfChangeOperation,
  type ConfChangeType,
  campaign,
  cloneStorage,
  compactStorage,
  confStateOf,
  createRaft,
  createSnapshot,
  createStorage,
  decodeConfChange,
  type Entry,
  forgetLeader,
  type HardState,
  hasReady,
  type MemberId,
  type MemoryStorage,
  type Message,
  propose,
  proposeConfChange,
  type Raft,
  type RaftConfig,
  type RaftRules,
  type Ready,
  raftConfig,
  raftTermAt,
  readIndex,
  ready,
  reportSnapshot,
  reportUnreachable,
  type Snapshot,
  setHardState,
  step,
  storageLastIndex,
  tick,
  transferLeader,
} from '../../../src/engine/raft/index.ts';
import { id, snapshotAt, upTo } from './harness.ts';
import {
  checkAppliedEntry,
  checkConfChange,
  checkReadResponse,
  checkSentMessage,
  createSafetyChecker,
  type ObservedMember,
  observe,
  observeAll,
  recordReadRequest,
  recordRestart,
  type SafetyChecker,
} from './safetyChecker.ts';

/** Total number of members. The last ones join later, or never. */
export const MEMBERS = 6;

export interface Scenario {
  /** The initial voters are members 1 … voters. */
  readonly voters: number;
  readonly isAsync: boolean;
  /** Conf changes never leave fewer voters than this. */
  readonly minVoters: number;
  readonly config: Partial<RaftConfig>;
}

/** A placeholder for the leader of the highest term. */
export const LEADER = MEMBERS;

/** One step of a script. Members count from 0, and a message's position is taken modulo the queue length. */
export type Action =
  | { readonly do: 'tick'; readonly member: number; readonly count: number }
  | { readonly do: 'campaign' | 'propose' | 'read' | 'forget' | 'leave' | 'compact'; readonly member: number }
  | { readonly do: 'change'; readonly member: number; readonly operations: readonly Operation[]; readonly isExplicit: boolean }
  | { readonly do: 'transfer' | 'unreachable'; readonly member: number; readonly to: number }
  | { readonly do: 'report'; readonly member: number; readonly to: number; readonly delivered: boolean }
  /** Acts on an in-flight message at any position in the queue. */
  | { readonly do: 'deliver' | 'lose' | 'repeat'; readonly at: number }
  /** Advances a member's driver by one step: take a Ready, write it, or send and apply it. */
  | { readonly do: 'drive' | 'apply'; readonly member: number }
  /** Unsynced data is lost, except for `torn` entries of the write in progress. */
  | { readonly do: 'crash'; readonly member: number; readonly torn: number }
  /** Restarts the crashed members in the bit mask `among`. */
  | { readonly do: 'start'; readonly among: number }
  /** Runs some members without faults for a number of messages. One of them may campaign first. */
  | { readonly do: 'run'; readonly among: number; readonly messages: number; readonly candidate: number | undefined };

export interface Operation {
  readonly type: ConfChangeType;
  readonly member: number;
}

interface Process extends ObservedMember {
  readonly number: number;
  readonly id: MemberId;
  /** Undefined: crashed. */
  raft: Raft | undefined;
  durable: MemoryStorage;
  /** Synchronous storage: the outstanding Ready and its stage. */
  current: Ready | undefined;
  isWritten: boolean;
  isSent: boolean;
  /** Asynchronous storage: the queues of the two threads. */
  appends: Message[];
  applies: Message[];
  /** The application's own applied index. */
  applied: number;
}

export interface World {
  readonly scenario: Scenario;
  readonly rules: RaftRules;
  readonly processes: readonly Process[];
  readonly checker: SafetyChecker;
  wire: Message[];
  proposals: number;
  /** Runs after every call into an engine, to inject bugs that no rule can express. */
  readonly injectBug: (raft: Raft) => void;
}

/** Creates the initial state. The initial voters share a snapshot at index 1, and later members start empty. */
export function createWorld(scenario: Scenario, rules: RaftRules, injectBug: (raft: Raft) => void = () => undefined): World {
  const bootstrap = snapshotAt(1, 1, upTo(scenario.voters));
  const processes = upTo(MEMBERS).map((number): Process => {
    const durable = createStorage();
    if (number <= scenario.voters) {
      applySnapshot(durable, bootstrap);
      setHardState(durable, { term: 1, vote: id(0), commit: 1 });
    }
    return {
      number,
      id: id(number),
      raft: undefined,
      durable,
      current: undefined,
      isWritten: false,
      isSent: false,
      appends: [],
      applies: [],
      applied: 0,
      checkedEntries: [],
      checkedCommit: 0,
      leaderTerm: 0,
    };
  });
  const world = { scenario, rules, processes, checker: createSafetyChecker(1), wire: [], proposals: 0, injectBug };
  for (const process of processes) start(world, process);
  return world;
}

/** @throws if a safety property or an engine invariant is violated */
export function play(world: World, script: readonly Action[]): World {
  for (const action of script) perform(world, action);
  observeAll(world.checker, world.processes);
  return world;
}

/** Formats a script with one line per action. */
export function describeScript(scenario: Scenario, script: readonly Action[]): string {
  return [JSON.stringify(scenario), ...script.map((action) => JSON.stringify(action))].join('\n');
}

function perform(world: World, action: Action): void {
  switch (action.do) {
    case 'deliver':
    case 'lose':
    case 'repeat':
      handleMessage(world, action.do, action.at);
      return;
    case 'run':
      run(world, action.among, action.messages, action.candidate);
      return;
    case 'start':
      for (const process of processesIn(world, action.among)) if (process.raft === undefined) start(world, process);
      return;
    default:
      break;
  }
  const process = processOf(world, action.member);
  const { raft } = process;
  if (raft === undefined) return;
  switch (action.do) {
    case 'tick':
      for (let i = 0; i < action.count; i++) tick(raft);
      break;
    case 'campaign':
      campaign(raft);
      break;
    case 'propose':
      propose(raft, `p${++world.proposals}`);
      break;
    case 'read':
      // With a single voter, etcd's leader serves reads from its own state immediately, even if it was removed or has just
      // restarted and does not know its commit index yet (read.test.ts).
      if (world.scenario.minVoters > 1) readIndex(raft, recordReadRequest(world.checker));
      break;
    case 'forget':
      forgetLeader(raft);
      break;
    case 'leave':
      // Only a leader of a joint configuration can leave it.
      if (raft.role === 'StateLeader') proposeConfChange(raft, undefined);
      break;
    case 'change':
      change(raft, action.operations, action.isExplicit, world.scenario.minVoters);
      break;
    case 'transfer':
      // A request that is forwarded twice panics in etcd too.
      if (raft.role === 'StateLeader') transferLeader(raft, processOf(world, action.to).id);
      break;
    case 'unreachable':
      reportUnreachable(raft, processOf(world, action.to).id);
      break;
    case 'report':
      reportSnapshot(raft, processOf(world, action.to).id, action.delivered);
      break;
    case 'compact':
      compact(process, raft);
      break;
    case 'drive':
      drive(world, process, raft);
      break;
    case 'apply':
      applyNext(world, process, raft);
      break;
    case 'crash':
      crash(process, action.torn);
      break;
  }
  checkProcess(world, process);
}

function processOf(world: World, number: number): Process {
  const leaders = number === LEADER ? world.processes.filter(({ raft }) => raft?.role === 'StateLeader') : [];
  const leader = leaders.sort((one, other) => (other.raft?.term ?? 0) - (one.raft?.term ?? 0))[0];
  return leader ?? (world.processes[number % MEMBERS] as Process); // in range
}

function processesIn(world: World, bits: number): readonly Process[] {
  return world.processes.filter(({ number }) => ((bits >> (number - 1)) & 1) === 1);
}

function checkProcess(world: World, process: Process): void {
  if (process.raft === undefined) return;
  world.injectBug(process.raft);
  observe(world.checker, process, world.processes);
}

// Links.

/** Limit on in-flight messages. The oldest is dropped. */
const WIRE = 60;

function send(world: World, process: Process, messages: readonly Message[]): void {
  for (const message of messages) {
    checkSentMessage(world.checker, process.id, message);
    world.wire.push(message);
  }
  if (world.wire.length > WIRE) world.wire.splice(0, world.wire.length - WIRE);
}

function handleMessage(world: World, effect: 'deliver' | 'lose' | 'repeat', at: number): void {
  const { wire } = world;
  if (wire.length === 0) return;
  const position = at % wire.length;
  const message = wire[position] as Message; // in range
  if (effect === 'repeat') {
    wire.push(message);
    return;
  }
  wire.splice(position, 1);
  if (effect === 'deliver') receive(world, message);
}

function receive(world: World, message: Message): void {
  const process = world.processes.find((one) => one.id === message.to);
  if (process?.raft === undefined) return;
  step(process.raft, message);
  checkProcess(world, process);
}

function run(world: World, bits: number, messages: number, candidate: number | undefined): void {
  const running = processesIn(world, bits).filter((process) => process.raft !== undefined);
  const first = candidate === undefined ? undefined : running[candidate % Math.max(1, running.length)];
  if (first?.raft !== undefined) {
    campaign(first.raft);
    checkProcess(world, first);
  }
  const isRunning = (one: MemberId) => running.some((process) => process.id === one);
  let left = messages;
  for (let isBusy = true; isBusy && left > 0;) {
    for (const process of running) settle(world, process);
    const now = world.wire.filter((message) => isRunning(message.from) && isRunning(message.to));
    world.wire = world.wire.filter((message) => !now.includes(message));
    world.wire.unshift(...now.splice(left)); // the budget is used up, so these stay in flight
    for (const message of now) receive(world, message);
    left -= now.length;
    isBusy = now.length > 0;
  }
}

/** Drives a member until there is nothing to do. */
function settle(world: World, process: Process): void {
  const { raft } = process;
  if (raft === undefined) return;
  for (let i = 0; i < 50; i++) {
    if (process.current === undefined && process.appends.length === 0 && process.applies.length === 0 && !hasReady(raft)) return;
    drive(world, process, raft);
    checkProcess(world, process);
    applyNext(world, process, raft);
    checkProcess(world, process);
  }
}

// Disks and drivers.

function drive(world: World, process: Process, raft: Raft): void {
  if (world.scenario.isAsync) driveAsync(world, process, raft);
  else driveSync(world, process, raft);
}

/** One Ready at a time; a leader sends before it writes. */
function driveSync(world: World, process: Process, raft: Raft): void {
  const done = process.current;
  if (done === undefined) {
    if (!hasReady(raft)) return;
    process.current = ready(raft);
    process.isWritten = false;
    process.isSent = raft.role === 'StateLeader';
    noteReads(world, process.current);
    if (process.isSent) send(world, process, process.current.messages);
  } else if (!process.isWritten) {
    write(raft, done.hardState, done.snapshot, done.entries);
    if (done.mustSync || done.snapshot !== undefined) sync(process, raft);
    process.isWritten = true;
  } else {
    if (done.snapshot !== undefined) noteRestored(process, raft, done.snapshot);
    applyEntries(world, process, raft, done.committedEntries);
    if (!process.isSent) send(world, process, done.messages);
    process.current = undefined;
    advance(raft);
  }
}

/** Writes and applies are messages to two threads, each of which works in order. */
function driveAsync(world: World, process: Process, raft: Raft): void {
  const append = process.appends.shift();
  if (append === undefined) {
    if (!hasReady(raft)) return;
    const taken = ready(raft);
    noteReads(world, taken);
    process.appends.push(...taken.messages.filter((one) => one.type === 'MsgStorageAppend'));
    process.applies.push(...taken.messages.filter((one) => one.type === 'MsgStorageApply'));
    send(
      world,
      process,
      taken.messages.filter((one) => one.type !== 'MsgStorageAppend' && one.type !== 'MsgStorageApply'),
    );
    return;
  }
  const { term, vote, commit, snapshot, entries, responses } = append;
  write(raft, term === 0 ? undefined : { term, vote, commit }, snapshot, entries);
  if (responses.length > 0) sync(process, raft);
  if (snapshot !== undefined) noteRestored(process, raft, snapshot);
  for (const response of responses) {
    if (response.to !== raft.id) send(world, process, [response]);
    else {
      step(raft, response);
      checkProcess(world, process);
    }
  }
}

function write(raft: Raft, hardState: HardState | undefined, snapshot: Snapshot | undefined, entries: readonly Entry[]): void {
  if (hardState !== undefined) setHardState(raft.storage, hardState);
  if (snapshot !== undefined) applySnapshot(raft.storage, snapshot);
  appendToStorage(raft.storage, entries);
}

function sync(process: Process, raft: Raft): void {
  process.durable = cloneStorage(raft.storage);
}

function noteReads(world: World, { readStates }: Ready): void {
  for (const { index, context } of readStates) checkReadResponse(world.checker, index, context);
}

// The application.

function noteRestored(process: Process, raft: Raft, snapshot: Snapshot): void {
  process.applied = Math.max(process.applied, snapshot.index);
  updateSnapshotToSend(process, raft);
}

function applyNext(world: World, process: Process, raft: Raft): void {
  const apply = process.applies.shift();
  if (apply === undefined) return;
  applyEntries(world, process, raft, apply.entries);
  for (const response of apply.responses) step(raft, response);
}

function applyEntries(world: World, process: Process, raft: Raft, entries: readonly Entry[]): void {
  for (const entry of entries) {
    if (entry.index <= process.applied) continue; // already covered by a snapshot
    checkAppliedEntry(world.checker, process, entry, process.applied);
    process.applied = entry.index;
    if (entry.type === 'EntryNormal') continue;
    const before = confStateOf(raft);
    checkConfChange(before, applyConfChange(raft, decodeConfChange(entry)));
    checkProcess(world, process);
  }
  if (entries.length > 0) updateSnapshotToSend(process, raft);
}

/** A leader sends what it has applied, not its last snapshot on disk. */
function updateSnapshotToSend(process: Process, raft: Raft): void {
  const term = raftTermAt(raft, process.applied);
  if (term === undefined) return;
  raft.storage.snapshotOverride = { index: process.applied, term, confState: confStateOf(raft), data: '' };
}

function compact(process: Process, raft: Raft): void {
  const { storage } = raft;
  if (process.applied <= storage.snapshot.index || process.applied > storageLastIndex(storage)) return;
  createSnapshot(storage, process.applied, confStateOf(raft), '');
  // The driver knows that what it has applied is committed, whatever the last hard state said.
  const { hardState } = storage;
  setHardState(storage, { ...hardState, commit: Math.max(hardState.commit, process.applied) });
  compactStorage(storage, process.applied);
  sync(process, raft);
}

/** A leader may propose any change that leaves enough voters. A follower forwards only additions. */
function change(raft: Raft, operations: readonly Operation[], isExplicit: boolean, minVoters: number): void {
  const isLeader = raft.role === 'StateLeader';
  const changes = operations
    .filter(({ type }) => isLeader || type === 'ConfChangeAddNode')
    .map(({ type, member }): ConfChangeOperation => ({ type, nodeId: id(1 + (member % MEMBERS)) }));
  const left = new Set(raft.tracker.config.voters);
  for (const { type, nodeId } of changes) {
    if (type === 'ConfChangeAddNode') left.add(nodeId);
    else left.delete(nodeId);
  }
  if (changes.length === 0 || left.size < minVoters) return;
  const transition = isExplicit ? 'ConfChangeTransitionJointExplicit' : 'ConfChangeTransitionAuto';
  proposeConfChange(raft, { version: 2, transition, changes, context: undefined });
}

// Processes.

function start(world: World, process: Process): void {
  const storage = cloneStorage(process.durable);
  storage.snapshotOverride = undefined;
  process.applied = storage.snapshot.index;
  const config = raftConfig({
    electionTicks: 5,
    heartbeatTicks: 1,
    maxInflightMsgs: 256,
    maxSizePerMsg: Number.POSITIVE_INFINITY,
    logLevel: 'ERROR',
    ...world.scenario.config,
    id: process.id,
    seed: process.number,
    asyncStorageWrites: world.scenario.isAsync,
    applied: storage.snapshot.index,
  });
  process.raft = createRaft(config, storage, world.rules);
  recordRestart(process);
  world.checker.seen.restarts++;
  checkProcess(world, process);
}

function crash(process: Process, torn: number): void {
  const writing = process.isWritten ? undefined : (process.current ?? process.appends[0]);
  const [head] = writing?.entries ?? [];
  if (writing?.snapshot === undefined && head !== undefined && head.index <= storageLastIndex(process.durable) + 1) {
    appendToStorage(process.durable, writing?.entries.slice(0, torn) ?? []);
  }
  process.raft = undefined;
  process.current = undefined;
  process.isWritten = false;
  process.appends = [];
  process.applies = [];
}
