/**
 * Persists Raft's Ready output and sends its messages, in either of Raft's two storage modes.
 *
 * 'sync', as in etcd's server (etcd-io/etcd:server/etcdserver/raft.go): one Ready at a time. A leader sends while it writes, a
 * follower sends afterwards, and no new Ready is taken meanwhile.
 *
 * 'async': every Ready is taken immediately and its write is queued, along with the messages that must wait until it is durable
 * (etcd-io/raft:doc.go, "Usage with Asynchronous Storage Writes").
 */
import { assert, goDuration } from '../../../base/index.ts';
import { advance, appendToStorage, applySnapshot, type Message, type Ready, setHardState, step } from '../../raft/index.ts';
import type { PendingDiskWrite } from '../localState/diskState.ts';
import { observe } from '../localState/labelledMetrics.ts';
import { writeServerLine } from '../logging/logger.ts';
import { onPeerSend } from '../peers/peerStreams.ts';
import { checkHeartbeatDelay, countSent } from '../peers/trafficMetrics.ts';
import type { DiskRecord } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';
import { captureState } from '../stateMachine/stateSnapshot.ts';
import { sendSnapshot, takeSnapshots } from './snapshots.ts';

/** Whether the next Ready may be taken from Raft. With synchronous storage, not while a write is in progress. */
export function mayTakeReady({ config, disk }: Member): boolean {
  return config.storageWrites === 'async' || disk.writing.length === 0;
}

/** Sends a Ready's messages and starts its disk write. Call it after applying the committed entries. */
export function persistAndSend(member: Member, rd: Ready): void {
  if (member.config.storageWrites === 'sync') {
    // A leader may write to its own disk in parallel with replicating to the followers. Thesis §10.2.1.
    const isLeader = member.raft.role === 'StateLeader';
    if (isLeader) send(member, rd.messages);
    write(member, rd, isLeader ? NO_MESSAGES : rd.messages);
    return;
  }
  let append: Message | undefined;
  let apply: Message | undefined;
  const messages: Message[] = [];
  for (const message of rd.messages) {
    if (message.type === 'MsgStorageAppend') append = message;
    else if (message.type === 'MsgStorageApply') apply = message;
    else messages.push(message);
  }
  send(member, messages);
  if (append !== undefined) write(member, rd, append.responses);
  if (apply !== undefined) deliverResponses(member, apply.responses); // applying takes no virtual time
}

/** Completes all writes up to `position`, which are now durable. */
export function onSynced(member: Member, position: number): void {
  for (let first = member.disk.writing[0]; first !== undefined && first.position <= position; first = member.disk.writing[0]) {
    member.disk.writing = member.disk.writing.slice(1);
    if (first.sync) measureSync(member, first);
    finish(member, first);
  }
}

/** etcd: warnSyncDuration, 1 s. */
const SLOW_SYNC = 1_000_000;

function measureSync(member: Member, { startedAt }: PendingDiskWrite): void {
  const took = member.now - startedAt;
  observe(member.labelledMetrics, 'etcd_disk_wal_fsync_duration_seconds', took / 1_000_000);
  if (took <= SLOW_SYNC) return;
  writeServerLine(member, 'warn', 'slow fdatasync', [
    ['took', goDuration(took)],
    ['expected-duration', goDuration(SLOW_SYNC)],
  ]);
}

const NO_MESSAGES: readonly Message[] = [];

/** @param after messages to send only when this write and all earlier ones are durable */
function write(member: Member, rd: Ready, after: readonly Message[]): void {
  const records = recordsOf(member, rd);
  const replaces = rd.snapshot !== undefined;
  const sync = rd.mustSync || replaces;
  if (records.length > 0) {
    member.disk.position += records.length;
    member.outputs.push({ type: 'write', records, position: member.disk.position, sync, replaces });
  }
  const last = member.disk.writing.at(-1);
  const position = sync || last === undefined ? member.disk.position : last.position;
  const writing: PendingDiskWrite = { ready: rd, position, startedAt: member.now, sync, after };
  if (!sync && last === undefined) finish(member, writing);
  else member.disk.writing = [...member.disk.writing, writing];
}

function recordsOf(member: Member, { snapshot, hardState, entries }: Ready): DiskRecord[] {
  const records: DiskRecord[] = [];
  if (snapshot !== undefined) {
    assert(member.appliedIndex === snapshot.index, 'a state is written as it was received', { applied: member.appliedIndex });
    records.push({ type: 'snapshot', snapshot, state: captureState(member) });
  }
  // A snapshot replaces all earlier records, so the hard state must be written again.
  const hardStateToWrite = snapshot === undefined ? hardState : (hardState ?? member.raft.acceptedHardState);
  if (hardStateToWrite !== undefined) records.push({ type: 'hardState', hardState: hardStateToWrite });
  if (entries.length > 0) records.push({ type: 'entries', entries });
  return records;
}

/** Completes a durable write: updates Raft's storage and sends the messages that waited for it. */
function finish(member: Member, { ready, after }: PendingDiskWrite): void {
  if (ready === undefined) return; // a local snapshot, which does not involve Raft
  const { raft } = member;
  const { storage } = raft.log;
  const { snapshot, hardState, entries } = ready;
  if (snapshot !== undefined) applySnapshot(storage, snapshot);
  if (hardState !== undefined) setHardState(storage, hardState);
  if (entries.length > 0) appendToStorage(storage, entries);
  if (member.config.storageWrites === 'sync') {
    send(member, after);
    advance(raft);
  } else deliverResponses(member, after);
  takeSnapshots(member);
}

/** Delivers the responses to a storage message: sends those for peers and steps those for the local Raft. */
function deliverResponses(member: Member, responses: readonly Message[]): void {
  const { id } = member.raft;
  send(
    member,
    responses.filter(({ to }) => to !== id),
  );
  for (const response of responses) if (response.to === id) step(member.raft, response);
}

/** Sends messages to peers. As in etcd, only the last MsgAppResp of a batch is sent. */
function send(member: Member, messages: readonly Message[]): void {
  let lastAck = -1;
  messages.forEach((message, i) => {
    if (message.type === 'MsgAppResp') lastAck = i;
  });
  messages.forEach((message, i) => {
    assert(message.to !== member.raft.id, 'a member does not send to itself', { type: message.type });
    if (message.type === 'MsgHeartbeat') checkHeartbeatDelay(member, message.to);
    if (message.type === 'MsgSnap') sendSnapshot(member, message);
    else if (message.type !== 'MsgAppResp' || i === lastAck) {
      if (member.links.lostWriters.size > 0) onPeerSend(member, message.to);
      countSent(member, message);
      member.outputs.push({ type: 'send', message });
    }
  });
}
