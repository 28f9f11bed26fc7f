/** Records what has changed in a member since the tracer last looked, and finds the cause of each new output. */
import { compactRevision, currentRevision } from '../../engine/kv/index.ts';
import { type Entry, type Message, raftEntryAt, raftFirstIndex, raftTermAt } from '../../engine/raft/index.ts';
import { isReadOnly, type MemberOutput } from '../../engine/server/index.ts';
import type { EventRef } from './eventRef.ts';
import type { EventOf } from './events.ts';
import {
  type Attribution,
  arrivalOf,
  currentCause,
  emit,
  lastMarkedEvent,
  lastRoleOf,
  type MemberTrace,
  mark,
  triggerOf,
} from './memberTrace.ts';
import { configurationOf, progressOf } from './raftState.ts';
import { txnOutcomeOf } from './txnOutcome.ts';

type Response = Extract<MemberOutput, { type: 'answer' | 'refuse' | 'stream' }>;

/** The entries `from` … `to` of the member's log. */
export function entriesOf({ host }: MemberTrace, from: number, to: number): Entry[] {
  const entries: Entry[] = [];
  for (let index = from; index <= to; index++) {
    const entry = raftEntryAt(host.member.raft, index);
    if (entry !== undefined) entries.push(entry);
  }
  return entries;
}

/** Splits consecutive entries into runs of one term. */
export function termRuns(entries: readonly Entry[]): { term: number; index: number; last: number; entries: Entry[] }[] {
  const runs: ReturnType<typeof termRuns> = [];
  for (const entry of entries) {
    const run = runs.at(-1);
    if (run?.term === entry.term && run.last + 1 === entry.index) {
      run.last++;
      run.entries.push(entry);
    } else runs.push({ term: entry.term, index: entry.index, last: entry.index, entries: [entry] });
  }
  return runs;
}

/** Records entries that a member got from a leader or had at its first boot. */
export function traceCopiedEntries(trace: MemberTrace, entries: readonly Entry[], cause: EventRef): void {
  for (const run of termRuns(entries)) {
    const ref = emit(
      trace,
      cause,
      { kind: 'append', member: trace.ordinal, ...run, isLeader: false, requestId: undefined },
      run.index,
    );
    mark(trace, `append ${run.term}.${run.last}`, ref);
  }
}

/** Records a rise of the commit index, if there is one. */
export function traceCommit(trace: MemberTrace, cause: () => EventRef): EventRef | undefined {
  const { host, seen, ordinal: member } = trace;
  const { raft } = host.member;
  const previous = seen.commit;
  const index = raft.log.committed;
  if (index === previous) return undefined;
  seen.commit = index;
  const term = raftTermAt(raft, index) ?? 0;
  const quorum = { isLeader: raft.role === 'StateLeader', progress: progressOf(host), config: configurationOf(host) };
  const ref = emit(trace, cause(), { kind: 'commit', member, previous, index, term, ...quorum }, index);
  for (let covered = Math.max(previous + 1, raftFirstIndex(raft) - 1); covered <= index; covered++)
    mark(trace, `commit ${covered}`, ref);
  return ref;
}

export function traceConfig(trace: MemberTrace, cause: EventRef): EventRef {
  const { host, seen, ordinal: member } = trace;
  seen.config = host.member.raft.tracker.config;
  const index = host.member.appliedIndex;
  return emit(trace, cause, { kind: 'config', member, index, config: configurationOf(host) }, index);
}

/** Attributes the messages that Raft has queued since the last call to an event. Returns them, except those to itself. */
export function claimMessages(trace: MemberTrace, origin: () => EventRef): Message[] {
  const { raft } = trace.host.member;
  const claimed: Message[] = [];
  for (const queue of [raft.messages, raft.messagesAfterAppend]) {
    for (const message of queue) {
      if (message.to === raft.id || trace.origins.has(message)) continue;
      trace.origins.set(message, origin());
      claimed.push(message);
    }
  }
  trace.handling.queued.push(...claimed);
  return claimed;
}

/** Records what the server has done outside Raft's steps since the last call. */
export function traceServer(trace: MemberTrace, outputs: readonly MemberOutput[] = trace.host.member.outputs): void {
  const { host, seen, handling, ordinal } = trace;
  const { member } = host;
  if (member.appliedIndex !== seen.applied) traceInstalledState(trace);
  for (; handling.outputCount < outputs.length; handling.outputCount++) {
    traceOutput(trace, outputs[handling.outputCount] as MemberOutput); // the count is below the length
  }
  const firstIndex = raftFirstIndex(member.raft);
  if (firstIndex > seen.firstIndex) {
    seen.firstIndex = firstIndex;
    emit(trace, lastApplyOf(trace), { kind: 'compact', member: ordinal, index: firstIndex - 1 }, firstIndex - 1);
  }
  if (!seen.isStopping && member.changes.stopAt !== undefined) {
    seen.isStopping = true;
    mark(trace, 'removal', currentCause(trace));
  }
}

export function lastApplyOf(trace: MemberTrace): EventRef {
  return lastMarkedEvent(trace, 'apply', ({ appliedIndex }) => appliedIndex);
}

/** Marks an apply as the source of the revisions that the store has gained. */
export function markApply(trace: MemberTrace, ref: EventRef): void {
  const { seen } = trace;
  const { member } = trace.host;
  seen.applied = member.appliedIndex;
  mark(trace, 'apply', ref);
  // No watch can get a compacted revision, and a restore may have skipped billions of them.
  seen.revision = Math.max(seen.revision, compactRevision(member.kv) - 1);
  while (seen.revision < currentRevision(member.kv)) mark(trace, `revision ${++seen.revision}`, ref);
}

/** The state of a leader's snapshot has replaced the member's. */
function traceInstalledState(trace: MemberTrace): void {
  const { appliedIndex: index, kv, raft } = trace.host.member;
  const result = { entry: undefined, revision: currentRevision(kv), changes: [], txn: undefined, error: undefined };
  const ref = emit(
    trace,
    lastMarkedEvent(trace, `commit ${index}`),
    { kind: 'apply', member: trace.ordinal, index, commit: raft.log.committed, ...result },
    index,
  );
  trace.handling.latest = ref;
  markApply(trace, ref);
}

function traceOutput(trace: MemberTrace, output: MemberOutput): void {
  const attribute = (cause: EventRef, rest: Partial<Attribution> = {}) => {
    const order = trace.recording.nextOrder++;
    trace.attributions.set(output, { order, cause, origin: cause, waitedFor: null, txn: undefined, ...rest });
  };
  switch (output.type) {
    case 'send': {
      const message = queuedFormOf(trace, output.message);
      const origin = trace.origins.get(message) ?? currentCause(trace);
      trace.origins.delete(message);
      const { input, queued } = trace.handling;
      const waitedFor = input?.type === 'synced' && !queued.includes(message) ? triggerOf(trace) : null;
      const fsync = waitedFor && trace.recording.byId.get(waitedFor.id);
      attribute(waitedFor && fsync?.kind === 'fsync' && dependsOn(message, fsync) ? waitedFor : origin, { origin, waitedFor });
      return;
    }
    case 'sendPeer':
      attribute(currentCause(trace));
      return;
    case 'answer':
    case 'refuse':
    case 'stream':
      attribute(responseCause(trace, output), { txn: readOnlyTxnOf(trace, output) });
      return;
    case 'write': {
      const [first] = output.records;
      // A snapshot from a leader has been recorded on its receipt, and is still unstable.
      if (first?.type !== 'snapshot' || trace.host.member.disk.writing.some(({ ready }) => ready?.snapshot === first.snapshot))
        return;
      const { term, index } = first.snapshot;
      const body = { kind: 'snapshot', member: trace.ordinal, term, index, isFromLeader: false } as const;
      mark(trace, `write ${output.position}`, emit(trace, lastApplyOf(trace), body, index));
      return;
    }
    default:
      return;
  }
}

/** The server sends a copy of a MsgSnap, with its current state. */
function queuedFormOf({ origins }: MemberTrace, message: Message): Message {
  if (message.type !== 'MsgSnap') return message;
  return [...origins.keys()].findLast(({ type, to }) => type === 'MsgSnap' && to === message.to) ?? message;
}

/** Whether a message promises what an fsync has made durable. Raft Figure 2. */
function dependsOn({ type, reject, index, term }: Message, fsync: EventOf<'fsync'>): boolean {
  if (reject) return false;
  if (type === 'MsgVote' || type === 'MsgVoteResp') return fsync.ballot?.term === term;
  if (type !== 'MsgAppResp' || index === 0) return false;
  return index === fsync.snapshot || fsync.entries.some((run) => run.index <= index && index <= run.last);
}

function responseCause(trace: MemberTrace, output: Response): EventRef {
  const { input, latest } = trace.handling;
  const { call } = output;
  if (output.type === 'stream' && output.response.type === 'watch') {
    const revision = output.response.events.at(-1)?.kv.modRevision;
    if (revision !== undefined) return lastMarkedEvent(trace, `revision ${revision}`, ({ kv }) => currentRevision(kv) >= revision);
  }
  if (output.type !== 'refuse') return currentCause(trace);
  if (output.error.code === 'leaderChanged') return lastRoleOf(trace);
  if (input?.type !== 'tick' || (output.error.code === 'proposalDropped' && latest !== undefined)) return currentCause(trace);
  const owner = [...trace.kernel.clients.values()].find(({ client }) => client.calls.has(call))?.client;
  // A stream is closed because the member has had no leader for too long.
  if (owner === undefined || owner.calls.get(call)?.spec.request.type === 'watch') return lastRoleOf(trace);
  const body = { kind: 'timer', timer: 'request', member: trace.ordinal, client: owner.ordinal, call } as const;
  return emit(trace, arrivalOf(trace, call), body, `call${call}`);
}

/** The store has not changed since the response, because the tracer looks before every apply. */
function readOnlyTxnOf({ kernel, host }: MemberTrace, output: Response): Attribution['txn'] {
  if (output.type !== 'answer' || output.response.type !== 'txn') return undefined;
  for (const { client } of kernel.clients.values()) {
    const request = client.calls.get(output.call)?.spec.request;
    if (request?.type === 'txn' && isReadOnly(request)) return txnOutcomeOf(host.member.kv, request);
  }
  return undefined;
}
