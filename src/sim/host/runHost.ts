/**
 * A host runs one member with its local events (ticks and disk syncs) and emits its trace rows. It runs up to a horizon, merging
 * deliveries with its local events in the order (time, source, sequence).
 */
import { assert, below, chunkDrop, chunkPush, chunkSlice, cloneChunks, createChunks, createPrng } from '../../base/index.ts';
import { RaftPanic } from '../../engine/raft/index.ts';
import {
  bootMember,
  cloneMember,
  type DiskRecord,
  handleInput,
  type MemberInfo,
  type MemberInput,
  type MemberOutput,
  memberDigest,
  observePeer,
  takeOutputs,
} from '../../engine/server/index.ts';
import { monotonicTime, wallClockError } from '../environment/machine.ts';
import type { SimTime } from '../run/scenario.ts';
import { makeRow, ROW_KIND } from '../run/trace.ts';
import { bootstrapEntries, noteChanges, noteOf, noteStatus, noteStore } from './displayNotes.ts';
import { emitChosenTimeout, emitRestoredLog, emitRow, emitStateRows, ordinalOf } from './emitRows.ts';
import { changeMachines, clockOf, createSync, tickInput, tickLengthOf } from './machineTiming.ts';
import {
  createEffects,
  type Delivery,
  type Effects,
  type Host,
  type HostConfig,
  type HostLine,
  type HostProbe,
  type HostResult,
  type InputObserver,
} from './state.ts';

/** The messages that reset a follower's election timer. A former leader's other messages, such as its PreVotes, do not. */
const LEADER_MESSAGES: readonly string[] = ['MsgApp', 'MsgHeartbeat', 'MsgSnap'];

/** Number of server log lines retained per member. */
const MAX_LINES = 2_000;

/** Boots a member's process at `now` from its disk records. */
export function bootHost(
  config: HostConfig,
  records: readonly DiskRecord[],
  now: SimTime,
  probe?: HostProbe,
): { host: Host | undefined; result: HostResult } {
  const effects = createEffects(probe);
  let host: Host | undefined;
  try {
    const phases = createPrng(config.member.seed, `phase ${config.ordinal} ${config.incarnation}`);
    const { machines } = config;
    const clock = clockOf({ config, machines });
    const member = bootMember(config.member, records, monotonicTime(clock, now), clock.wallOffset);
    const isJoining = config.member.isJoining && records.length === 0;
    const readBack = member.raft.storage.hardState.commit; // excludes the bootstrap entries of an initial member
    host = {
      config,
      member,
      machines,
      nextTick: now + 1 + below(phases, tickLengthOf({ config, machines })),
      sync: undefined,
      lastSyncStartedAt: now,
      nextSync: undefined,
      sequence: 0,
      leaderHeardAt: now,
      added: new Map(),
      lines: createChunks<HostLine>(),
      emitted: {
        term: 0,
        role: 'StateFollower',
        vote: member.config.id,
        lead: member.config.id,
        votePlace: 0,
        leadPlace: 0,
        commit: 0,
        applied: 0,
        last: 0,
        durable: 0,
        compacted: 0,
        snapshot: 0,
        config: undefined,
        timerAt: 0,
        timerFrom: 0,
        chosenDraw: 0,
        faultySync: undefined,
        progress: [],
        votes: [],
        status: undefined,
        store: undefined,
        file: undefined,
      },
    };
    const { forcedFrom } = config;
    const start =
      forcedFrom === undefined ? { q: isJoining ? 1 : 0 } : { q: 2, term: forcedFrom.generation, index: forcedFrom.commit };
    emitRow(host, effects, makeRow(now, ROW_KIND.boot, { a: config.ordinal, p: readBack, r: config.generation, ...start }));
    emitRestoredLog(host, effects, now);
    handleOutputs(host, effects, takeOutputs(member), now);
    emitStateRows(host, effects, now);
    noteStore(host, now, effects.stores);
    noteStatus(host, now, ordinalOf(host, host.member.raft.leadTransferee), effects.statuses);
    // No leader appends the bootstrap entries, so their notes are added here.
    if (forcedFrom !== undefined || (config.incarnation === 1 && !isJoining))
      for (const entry of bootstrapEntries(member.raft, forcedFrom?.commit ?? 0)) effects.notes.push(noteOf(entry));
    return { host, result: resultOf(host, effects, 0, {}) };
  } catch (error) {
    return {
      host: undefined,
      result: exceptionResult(effects, 0, error, now, []),
    };
  }
}

/**
 * Processes the member's local events and the deliveries before `until`.
 *
 * @param deliveries in order, all before `until`
 */
export function runHost(
  host: Host,
  until: SimTime,
  deliveries: readonly Delivery[],
  observer?: InputObserver,
  probe?: HostProbe,
): HostResult {
  const effects = createEffects(probe);
  const handle = (input: MemberInput, time: SimTime, delivery?: Delivery) => {
    observer?.beforeInput(host, input, time, delivery);
    const outputs = handleInput(host.member, input, monotonicTime(clockOf(host), time));
    observer?.afterInput(host, outputs);
    handleOutputs(host, effects, outputs, time);
  };
  const self = host.config.ordinal;
  let handled = 0;
  for (;;) {
    const delivery = deliveries[handled];
    if (delivery?.input.type === 'resume') {
      skipPause(host, delivery.time);
      handled++;
      continue;
    }
    const local = nextLocalOf(host);
    const isLocal = delivery === undefined || local < delivery.time || (local === delivery.time && self <= delivery.source);
    const time = isLocal ? local : delivery.time;
    if (time >= until) break;
    try {
      if (!isLocal) {
        handled++;
        const { input } = delivery;
        if (input.type === 'peerChange') {
          const now = monotonicTime(clockOf(host), time);
          handleOutputs(host, effects, observePeer(host.member, input.peer, input.condition, input.incarnation, now), time);
          continue;
        }
        if (input.type === 'machines') {
          const before = clockOf(host).wallOffset;
          changeMachines(host, input.machines, time);
          const offset = clockOf(host).wallOffset;
          if (offset !== before) handle({ type: 'wallClock', offset }, time, delivery);
        } else handle(input, time, delivery);
        if (input.type === 'setElectionTimeout') emitChosenTimeout(host, effects, time);
        if (
          input.type === 'message' &&
          input.message.from === host.member.raft.lead &&
          LEADER_MESSAGES.includes(input.message.type)
        )
          host.leaderHeardAt = time;
      } else if (host.sync !== undefined && host.sync.doneAt === time) {
        const position = endSync(host, time);
        effects.outputs.push({ time, sequence: host.sequence++, output: { type: 'safe', position } });
        handle({ type: 'synced', position }, time);
      } else {
        host.nextTick += tickLengthOf(host);
        handle(tickInput(host, time), time);
      }
      emitStateRows(host, effects, time);
      noteStore(host, time, effects.stores);
      noteStatus(host, time, ordinalOf(host, host.member.raft.leadTransferee), effects.statuses);
      if (effects.hasExited)
        return { ...resultOf(undefined, effects, handled, { exitedAt: time }), lastLines: hostLines(host, time, time + 1) };
    } catch (error) {
      return exceptionResult(effects, handled, error, time, hostLines(host, time, time + 1));
    }
  }
  assert(handled === deliveries.length, 'every delivery comes before the horizon', { handled, given: deliveries.length });
  return resultOf(host, effects, handled, {});
}

/** Digest of the member's whole state, including its tick and sync schedule. */
export function hostDigest(host: Host): string {
  return `${memberDigest(host.member)}.${host.nextTick}.${host.sync?.doneAt ?? 0}.${host.nextSync ?? 0}`;
}

/** A copy that behaves exactly as the original would. */
export function cloneHost(host: Host): Host {
  return { ...host, member: cloneMember(host.member), lines: cloneChunks(host.lines), emitted: { ...host.emitted } };
}

/** The retained server log lines that the member wrote in [from, to). */
export function hostLines(host: Host, from: SimTime, to: SimTime): HostLine[] {
  const { lines } = host;
  return chunkSlice(lines, lines.start, lines.end).filter(({ time }) => time >= from && time < to);
}

/** Time of the member's next local event. */
function nextLocalOf(host: Host): SimTime {
  return host.sync === undefined ? host.nextTick : Math.min(host.sync.doneAt, host.nextTick);
}

function skipPause(host: Host, now: SimTime): void {
  const tick = tickLengthOf(host);
  if (host.nextTick < now) host.nextTick += Math.ceil((now - host.nextTick) / tick) * tick;
  if (host.sync !== undefined && host.sync.doneAt < now) host.sync = { ...host.sync, doneAt: now };
}

/** @param host undefined if the process has ended */
function resultOf(
  host: Host | undefined,
  effects: Effects,
  handled: number,
  end: Partial<Pick<HostResult, 'thrown' | 'exitedAt'>>,
): HostResult {
  const nextLocal = host === undefined ? Number.POSITIVE_INFINITY : nextLocalOf(host);
  const { thrown, exitedAt } = end;
  return {
    outputs: effects.outputs,
    rows: effects.rows,
    notes: effects.notes,
    changes: effects.changes,
    stores: effects.stores,
    statuses: effects.statuses,
    nextLocal,
    handled,
    thrown,
    exitedAt,
  };
}

function handleOutputs(host: Host, effects: Effects, outputs: readonly MemberOutput[], time: SimTime): void {
  for (const output of outputs) {
    const { type } = output;
    if (type === 'log') {
      appendLine(host, time, output.line); // log lines stay in the host until they are queried
      continue;
    }
    if (type === 'exit') {
      effects.hasExited = true;
      continue;
    }
    if (type === 'members') recordAddedMembers(host, output.members);
    if (type === 'applied') {
      effects.steps.push(output);
      noteChanges(host, time, output.index, output.changes, effects.changes);
      continue;
    }
    effects.outputs.push({ time, sequence: host.sequence++, output });
    if (type !== 'write') continue;
    const { position } = output;
    if (host.sync !== undefined) {
      if (output.sync) host.nextSync = position;
    } else if (output.sync) host.sync = createSync(host, time, position);
    else effects.outputs.push({ time, sequence: host.sequence++, output: { type: 'safe', position } });
  }
}

/** Ends the current sync and starts the next one, if one is queued. Returns the position up to which the disk is durable. */
function endSync(host: Host, time: SimTime): number {
  const { sync, nextSync } = host;
  assert(sync !== undefined, 'a disk sync is in progress');
  host.nextSync = undefined;
  host.lastSyncStartedAt = sync.startedAt;
  host.sync = nextSync === undefined ? undefined : createSync(host, time, nextSync);
  // Later writes that need no sync count as durable, as they would have without a sync in progress.
  return nextSync === undefined ? host.member.disk.position : sync.position;
}

function appendLine(host: Host, time: SimTime, line: HostLine['line']): void {
  const { lines } = host;
  const error = wallClockError(clockOf(host), time);
  chunkPush(lines, error === 0 ? { time, line } : { time, line, wallClockError: error });
  if (lines.end - lines.start > MAX_LINES) chunkDrop(lines, lines.start + 1);
}

/** Records the slots of newly added members, by which rows refer to them. */
function recordAddedMembers(host: Host, members: readonly MemberInfo[]): void {
  const { ids, peerUrls } = host.config;
  const unknown = members.filter(({ id }) => !ids.includes(id) && !host.added.has(id));
  if (unknown.length === 0) return;
  const slots = unknown.map(({ id, peerUrls: urls }) => [id, 1 + peerUrls.findIndex((url) => urls.includes(url))] as const);
  host.added = new Map([...host.added, ...slots]);
}

function exceptionResult(effects: Effects, handled: number, error: unknown, time: SimTime, lines: readonly HostLine[]): HostResult {
  const result = resultOf(undefined, effects, handled, { thrown: describeException(error, time) });
  if (!(error instanceof RaftPanic)) return { ...result, lastLines: lines };
  const line = { level: 'panic', logger: 'raft', message: error.message, fields: [] } as const;
  return { ...result, lastLines: [...lines, { time, line }], isPanic: true };
}

function describeException(error: unknown, time: SimTime): NonNullable<HostResult['thrown']> {
  if (error instanceof Error) return { time, message: error.message, stack: error.stack ?? '' };
  return { time, message: String(error), stack: '' };
}
