/** Records a member's boot, and the event of each input that it handles. */

import { ZERO_ID } from '../../base/index.ts';
import { currentRevision } from '../../engine/kv/index.ts';
import type { MemberInput } from '../../engine/server/index.ts';
import { type Delivery, ordinalOf } from '../host/index.ts';
import { ADDRESS_SOURCE, type QueuedDelivery } from '../kernel/index.ts';
import { type EventRef, receiveRef } from './eventRef.ts';
import type { EventOf } from './events.ts';
import { callAction, connectionAction, lastAction, lastStop, shutdownAction, snapshotLossAction } from './faultCauses.ts';
import { emit, type InputContext, lastMarkedEvent, type MemberTrace, mark } from './memberTrace.ts';
import { raftStateOf } from './raftState.ts';
import { changeFilter, type EventRecording, markedOrPlaceholder, record, sendFilter } from './recording.ts';
import { entriesOf, markApply, termRuns, traceCommit, traceConfig, traceCopiedEntries } from './traceChanges.ts';
import { roleStateOf, traceRole } from './traceSteps.ts';

/** A boot is not observed step by step, so its events are derived from the state after it. */
export function traceBoot(trace: MemberTrace, cause: EventRef): EventRef {
  const { host, seen, ordinal: member } = trace;
  const state = raftStateOf(host);
  const isNew = host.config.incarnation === 1 || host.member.replayTo === 0;
  const isJoining = host.config.member.isJoining && state.lastIndex === 0 && state.term === 0;
  const { generation, forcedFrom } = host.config;
  const boot = emit(trace, cause, { kind: 'boot', member, isJoining, state, generation, ...(forcedFrom && { forcedFrom }) });
  mark(trace, 'boot', boot);
  traceRole(trace, boot, 'boot', roleStateOf(state), roleStateOf(state));
  // The entries that the boot itself wrote: those of a bootstrap, or a forced member's configuration changes.
  if (host.config.incarnation === 1 || forcedFrom !== undefined || (isNew && generation > 0))
    traceCopiedEntries(trace, entriesOf(trace, Math.max(state.firstIndex, (forcedFrom?.commit ?? 0) + 1), state.lastIndex), boot);
  traceConfig(trace, boot);
  if (isNew) seen.commit = 0;
  const commit = traceCommit(trace, () => boot);
  if (state.applied > 0) {
    const result = { entry: undefined, revision: currentRevision(host.member.kv), changes: [], txn: undefined, error: undefined };
    seen.revision = 0;
    markApply(
      trace,
      emit(trace, commit ?? boot, { kind: 'apply', member, index: state.applied, commit: state.commit, ...result }, state.applied),
    );
  }
  return boot;
}

export function sentKey(flight: number): string {
  return `message ${flight}`;
}

export function sentRef(recording: EventRecording, flight: number): EventRef {
  return markedOrPlaceholder(recording, [sentKey(flight)], sendFilter(flight));
}

export function requestKey(call: number, member: number): string {
  return `request ${call} ${member}`;
}

/** The last request of a call to a member. */
export function requestRef(recording: EventRecording, client: number, call: number, member: number): EventRef {
  return markedOrPlaceholder(
    recording,
    [requestKey(call, member)],
    changeFilter(({ kernel }) => kernel.clients.get(client)?.sequence),
  );
}

/** The key of an event that an address without a process has caused, by the sequence number of its row. */
export function refusalKey(member: number, sequence: number): string {
  return `refusal ${member} ${sequence}`;
}

/** The lost message or request that a notification reports. The kernel queues the notification right after the loss's row. */
export function refusalRef(recording: EventRecording, { source, sequence }: Pick<Delivery, 'source' | 'sequence'>): EventRef {
  const member = source - ADDRESS_SOURCE;
  const filter = changeFilter(({ kernel }) => (kernel.members[member - 1]?.addressSequence ?? 0) >= sequence);
  return markedOrPlaceholder(recording, [refusalKey(member, sequence - 1)], filter);
}

/** Records an input's event, or returns a function that records it. */
export function traceInput(trace: MemberTrace, input: MemberInput, delivery: Delivery | undefined): InputContext['trigger'] {
  const { host, kernel, recording, ordinal: member } = trace;
  const { time } = trace.handling;
  const { from = 0, ref: flight = 0, client = 0 }: Partial<QueuedDelivery> = delivery ?? {};
  const notice = (noticeKind: EventOf<'notice'>['notice'], peer: number, cause: () => EventRef) => () =>
    emit(trace, cause(), { kind: 'notice', member, notice: noticeKind, peer }, `${noticeKind}.${peer}`);
  switch (input.type) {
    case 'tick':
      return () => emit(trace, null, { kind: 'timer', timer: 'tick', member }, 'tick');
    case 'electionTimeout': {
      const action = lastAction(kernel, (other) => other.type === 'electionTimeout' && other.members.includes(member));
      mark(trace, 'reset', action);
      return action;
    }
    case 'setElectionTimeout':
      return lastAction(kernel, (other) => other.type === 'timeoutFirst');
    case 'wallClock':
      return lastAction(kernel, (other) => other.type === 'clock' && other.member === member);
    case 'shutdown':
      return shutdownAction(kernel, member);
    case 'message': {
      const { message } = input;
      const before = raftStateOf(host);
      // This check stands unless the message reaches Raft.
      const check = { type: 'unknownSender' } as const;
      const step = { message, before, after: before, check, replies: [], recipients: [] };
      const body = { kind: 'receive', flight, from, to: member, ...step } as const;
      return record(recording, member, receiveRef(flight, time), sentRef(recording, flight), body);
    }
    case 'peerMessage': {
      const body = { kind: 'peerReceive', flight, from, to: member, message: input.message } as const;
      return record(recording, member, receiveRef(flight, time), sentRef(recording, flight), body);
    }
    case 'request': {
      const { call } = input;
      const body = { kind: 'arrival', member, client, call, state: raftStateOf(host) } as const;
      const arrival = emit(trace, requestRef(recording, client, call, member), body, call);
      mark(trace, `arrival ${call}`, arrival);
      return arrival;
    }
    case 'cancel':
      return () => emit(trace, callAction(kernel, input.call), { kind: 'cancel', member, client, call: input.call }, input.call);
    case 'synced':
      return traceFsync(trace, input.position);
    case 'unreachable': {
      // A peer without a slot is reported by the member's own address, and no message is sent to it.
      const isRefusal = delivery !== undefined && delivery.source !== ADDRESS_SOURCE + member;
      return notice('unreachable', ordinalOf(host, input.peer), () =>
        isRefusal ? refusalRef(recording, delivery) : lastMarkedEvent(trace, 'boot', () => 0),
      );
    }
    case 'snapshotLost': {
      const peer = ordinalOf(host, input.peer);
      return notice('snapshotLost', peer, () => snapshotLossAction(kernel, member, peer));
    }
    case 'peer': {
      const peer = ordinalOf(host, input.peer) || (delivery?.source ?? 0) - ADDRESS_SOURCE;
      const { isConnected } = input;
      // The cast is safe, because every delivery comes from an inbox.
      const isCut = (delivery as Partial<QueuedDelivery> | undefined)?.connection !== undefined;
      const cause = () => (isConnected || isCut ? connectionAction(kernel, member, peer, isConnected) : lastStop(recording, peer));
      return notice(isConnected ? 'connected' : 'disconnected', peer, cause);
    }
  }
}

function traceFsync(trace: MemberTrace, position: number): EventRef {
  const { host, ordinal: member } = trace;
  const { disk, raft } = host.member;
  const writes = disk.writing.filter((write) => write.position <= position);
  const readys = writes.flatMap(({ ready }) => ready ?? []);
  const entries = termRuns(readys.flatMap((ready) => ready.entries)).map(({ term, index, last }) => ({ term, index, last }));
  const hardState = readys.findLast((ready) => ready.hardState !== undefined)?.hardState;
  const stored = raft.storage.hardState;
  const isNewBallot = hardState !== undefined && (hardState.term !== stored.term || hardState.vote !== stored.vote);
  const ballot = isNewBallot ? { term: hardState.term, vote: ordinalOf(host, hardState.vote) } : undefined;
  const received = readys.findLast((ready) => ready.snapshot !== undefined)?.snapshot?.index;
  const saved = writes.findLast(({ ready }) => ready === undefined);
  const last = entries.at(-1);
  let key = 'boot';
  if (last !== undefined) key = `append ${last.term}.${last.last}`;
  else if (received !== undefined) key = `snapshot ${received}`;
  else if (isNewBallot) key = `ballot ${hardState.term} ${hardState.vote !== ZERO_ID}`;
  else if (saved !== undefined) key = `write ${saved.position}`;
  const startedAt = host.lastSyncStartedAt;
  const snapshot = received ?? (saved === undefined ? 0 : disk.snapshotIndex);
  return emit(trace, lastMarkedEvent(trace, key), { kind: 'fsync', member, startedAt, entries, ballot, snapshot });
}
