/**
 * Raft snapshots: takes them by entry count, writes them to disk, sends them to lagging followers and installs received ones
 * (etcd-io/etcd:server/etcdserver/server.go, snapshot_merge.go).
 */
import { assert, formatHex, goDuration, goSize, type Id64 } from '../../../base/index.ts';
import {
  compactStorage,
  confStateOf,
  createSnapshot,
  type Entry,
  type HardState,
  type LogIndex,
  type Message,
  type Raft,
  raftEntryAt,
  raftTermAt,
  reportSnapshot,
  type Snapshot,
} from '../../raft/index.ts';
import type { MemberInfo } from '../api/index.ts';
import { releaseReads } from '../calls/reads.ts';
import { beginStop, emitMembers } from '../cluster/applyConfChange.ts';
import type { SentSnapshot } from '../localState/diskState.ts';
import { addCount } from '../localState/labelledMetrics.ts';
import { idField, isDebugEnabled, sizeFields, writeServerLine } from '../logging/logger.ts';
import { logPeerActive, logPeerAdded, logPeerRemoved } from '../logging/peerLog.ts';
import { logBackendOpened, logRecoveredCluster, logStoreRestored } from '../logging/startupLog.ts';
import { isActive } from '../peers/peerStreams.ts';
import { raftMessageSize } from '../peers/trafficMetrics.ts';
import type { DiskRecord } from '../process/inputsAndOutputs.ts';
import type { LineField } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';
import { defragment } from '../state/quota.ts';
import { captureState, installState, type StateSnapshot, stateSize } from '../stateMachine/stateSnapshot.ts';

/** etcd: memorySnapshotCount. */
const MEMORY_SNAPSHOT_COUNT = 100;
/** etcd: releaseDelayAfterSnapshot, 30 s, in virtual µs. */
const RELEASE_DELAY = 30_000_000;

/**
 * Takes snapshots by entry count, as etcd does. An in-memory snapshot every 100 entries lets the log be compacted; a disk snapshot
 * every `snapshotCount` entries replaces the older disk records.
 */
export function takeSnapshots(member: Member): void {
  const { config, raft, appliedIndex } = member;
  const { storage } = raft.log;
  if (appliedIndex > raft.log.applied) return; // a received snapshot is applied but not yet durable, so the storage ends before it
  const isDiskDue = appliedIndex - member.disk.snapshotIndex > config.snapshotCount;
  if (!isDiskDue && appliedIndex <= storage.snapshot.index + Math.min(MEMORY_SNAPSHOT_COUNT, config.snapshotCount)) return;
  // A newer snapshot has been received, and has replaced the entries after this one. It is written instead.
  if (isDiskDue && (raft.log.unstable.snapshot?.index ?? 0) > appliedIndex) return;
  createSnapshot(storage, appliedIndex, confStateOf(raft), ''); // no data: the applied state is captured when it is sent
  if (isDiskDue) writeSnapshot(member, storage.snapshot);
  if (member.disk.sentSnapshots.length > 0) return; // the receiver needs the entries that follow its snapshot
  const index = Math.max(1, appliedIndex - config.catchUpEntries);
  if (compactStorage(storage, index).ok) writeServerLine(member, 'debug', 'compacted Raft logs', [['compact-index', index]]);
}

/** Writes a snapshot with the hard state and all later entries, so that earlier disk records can be dropped. */
function writeSnapshot(member: Member, snapshot: Snapshot): void {
  assert(member.appliedIndex === snapshot.index, 'the state that is written is the one at the snapshot', { index: snapshot.index });
  writeServerLine(member, 'info', 'triggering snapshot', [
    idField('local-member-id', member.config.id),
    ['local-member-applied-index', snapshot.index],
    ['local-member-snapshot-index', member.disk.snapshotIndex],
    ['local-member-snapshot-count', member.config.snapshotCount],
    ['snapshot-forced', false],
  ]);
  const records: DiskRecord[] = [
    { type: 'snapshot', snapshot, state: captureState(member) },
    { type: 'hardState', hardState: writtenHardState(member) },
  ];
  const rest = writtenEntriesAfter(member.raft, snapshot.index);
  if (rest.length > 0) records.push({ type: 'entries', entries: rest });
  member.disk.position += records.length;
  member.disk.snapshotIndex = snapshot.index;
  member.outputs.push({ type: 'write', records, position: member.disk.position, sync: true, replaces: true });
  member.disk.writing = [
    ...member.disk.writing,
    { ready: undefined, position: member.disk.position, startedAt: member.now, sync: true, after: [] },
  ];
  if (isDebugEnabled(member)) {
    for (const { id, peerUrls, isLearner } of member.membership.members) {
      writeServerLine(member, 'debug', 'snapshot storing member', [
        idField('id', id),
        ['peer-urls', peerUrls],
        ['is-learner', isLearner],
      ]);
    }
  }
  writeServerLine(member, 'info', 'saved snapshot to disk', [['snapshot-index', snapshot.index]]);
}

/** The newest hard state that is on disk or being written. */
function writtenHardState({ disk, raft }: Member): HardState {
  return disk.writing.findLast(({ ready }) => ready?.hardState !== undefined)?.ready?.hardState ?? raft.log.storage.hardState;
}

function writtenEntriesAfter(raft: Raft, index: LogIndex): Entry[] {
  const entries: Entry[] = [];
  for (let i = index + 1; i < raft.log.unstable.offsetInProgress; i++) {
    const entry = raftEntryAt(raft, i);
    assert(entry !== undefined, 'what has not been applied is not compacted', { index: i });
    entries.push(entry);
  }
  return entries;
}

/** Sends a MsgSnap with the current applied state. etcd: createMergedSnapshotMessage. */
export function sendSnapshot(member: Member, message: Message): void {
  const { raft, appliedIndex } = member;
  const term = raftTermAt(raft, appliedIndex);
  assert(term !== undefined, 'the term of what was applied last is known', { appliedIndex });
  const snapshot: Snapshot = { index: appliedIndex, term, confState: confStateOf(raft), data: '' };
  const state = captureState(member);
  const size = stateSize(state);
  member.disk.sentSnapshots = [
    ...member.disk.sentSnapshots.filter(({ peer }) => peer !== message.to),
    { peer: message.to, index: appliedIndex, sentAt: member.now, size, releaseAt: undefined },
  ];
  const sizes = [
    ['bytes', size],
    ['size', goSize(size)],
  ] as const;
  writeServerLine(member, 'info', 'sending merged snapshot', [...endpointFields(member, message.to), ...sizes]);
  writeServerLine(member, 'info', 'sending database snapshot', [
    ['snapshot-index', appliedIndex],
    idField('remote-peer-id', message.to),
    ...sizes,
  ]);
  writeServerLine(member, 'info', 'sent database snapshot to writer', sizes);
  addCount(member.labelledMetrics, 'etcd_network_peer_sent_bytes_total', [['To', formatHex(message.to)]], size);
  member.outputs.push({ type: 'send', message: { ...message, snapshot }, state, size });
}

/** Replaces the applied state with the one received from the leader. */
export function installSnapshot(member: Member, snapshot: Snapshot): void {
  const state = member.disk.receivedState;
  assert(state !== undefined, 'a snapshot comes with its state', { index: snapshot.index });
  const fields: LineField[] = [
    ['current-snapshot-index', member.disk.snapshotIndex],
    ['current-applied-index', member.appliedIndex],
    ['incoming-leader-snapshot-index', snapshot.index],
    ['incoming-leader-snapshot-term', snapshot.term],
  ];
  writeServerLine(member, 'info', 'applying snapshot', fields);
  writeServerLine(member, 'info', 'applied incoming Raft snapshot', [['snapshot-index', snapshot.index]]);
  member.disk.receivedState = undefined;
  const before = member.membership.members;
  installState(member, state);
  member.changes.storageVersionDue = undefined; // the received store is already upgraded
  member.lessor.remaining.clear(); // these checkpoints were never persisted on this member
  defragment(member); // the leader's database file replaces the local one
  member.appliedIndex = snapshot.index;
  member.disk.snapshotIndex = snapshot.index;
  emitMembers(member, snapshot.index);
  if (member.membership.removed.includes(member.config.id)) beginStop(member);
  logRestore(member, before);
  releaseReads(member);
  writeServerLine(member, 'info', 'applied snapshot', [
    ['current-snapshot-index', member.disk.snapshotIndex],
    ['current-applied-index', member.appliedIndex],
    ['incoming-leader-snapshot-index', snapshot.index],
    ['incoming-leader-snapshot-term', snapshot.term],
  ]);
}

/** Logs and counts the arrival of a snapshot, which etcd saves to a file before passing the message to Raft. */
export function logReceivedSnapshot(member: Member, message: Message, state: StateSnapshot): void {
  const { snapshot } = message;
  if (snapshot === undefined) return;
  const size = stateSize(state);
  const messageSize = raftMessageSize(message);
  const fields: LineField[] = [
    idField('local-member-id', member.config.id),
    idField('remote-snapshot-sender-id', message.from),
    ['incoming-snapshot-index', snapshot.index],
  ];
  writeServerLine(member, 'info', 'receiving database snapshot', [
    ...fields,
    ...sizeFields('incoming-snapshot-message-size', messageSize),
  ]);
  const path = `${member.config.attributes.name}.etcd/member/snap/${snapshot.index.toString(16).padStart(16, '0')}.snap.db`;
  writeServerLine(member, 'info', 'saved database snapshot to disk', [
    ['path', path],
    ['bytes', size],
    ['size', goSize(size)],
  ]);
  const took: LineField = ['download-took', '0s'];
  writeServerLine(member, 'info', 'received and saved database snapshot', [
    ...fields,
    ...sizeFields('incoming-snapshot-size', size),
    took,
  ]);
  addCount(member.labelledMetrics, 'etcd_network_peer_received_bytes_total', [['From', formatHex(message.from)]], size);
}

/** Logs etcd's steps of restoring each store from a snapshot and reconnecting to the peers. */
function logRestore(member: Member, before: readonly MemberInfo[]): void {
  const log = (message: string) => writeServerLine(member, 'info', message);
  logBackendOpened(member);
  log('applySnapshot: opened snapshot backend');
  log('restoring lease store');
  log('restored lease store');
  log('restoring mvcc store');
  logStoreRestored(member);
  writeServerLine(member, 'info', 'restored mvcc store', [['consistent-index', member.appliedIndex]]);
  log('restoring alarm store');
  log('closing old backend file');
  log('restored alarm store');
  log('restoring auth store');
  log('restored auth store');
  log('restoring v2 store');
  log('closed old backend file');
  log('restored v2 store');
  log('restoring cluster configuration');
  logRecoveredCluster(member);
  log('restored cluster configuration');
  log('removing old peers from network');
  for (const { id } of before) if (id !== member.config.id) logPeerRemoved(member, id);
  log('removed old peers from network');
  log('adding peers from new cluster configuration');
  for (const peer of member.membership.members) {
    if (peer.id === member.config.id) continue;
    logPeerAdded(member, peer);
    if (isActive(member, peer.id)) logPeerActive(member, peer.id);
  }
  log('added peers from new cluster configuration');
}

function endpointFields(member: Member, to: Id64): LineField[] {
  return [idField('from', member.config.id), idField('to', to)];
}

/** Releases delivered snapshots once their receivers have had time to catch up, which lets log compaction resume. */
export function tickSnapshots(member: Member): void {
  if (member.disk.sentSnapshots.length === 0) return;
  const isHeld = ({ releaseAt }: SentSnapshot) => releaseAt === undefined || member.now < releaseAt;
  for (const sent of member.disk.sentSnapshots) if (!isHeld(sent)) logSnapshotReleased(member, sent);
  member.disk.sentSnapshots = member.disk.sentSnapshots.filter(isHeld);
}

/** Logs the release of a sent snapshot. */
function logSnapshotReleased(member: Member, { peer, size, sentAt }: SentSnapshot): void {
  writeServerLine(member, 'info', 'sent merged snapshot', [
    ...endpointFields(member, peer),
    ['bytes', size],
    ['size', goSize(size)],
    ['took', goDuration(member.now - sentAt)],
  ]);
}

/** Handles a delivery confirmation. The snapshot blocks log compaction for a while longer, so that its receiver can catch up. */
export function onSnapshotReceived(member: Member, peer: Id64): void {
  for (const sent of member.disk.sentSnapshots) {
    if (sent.peer !== peer || sent.releaseAt !== undefined) continue;
    writeServerLine(member, 'info', 'sent database snapshot', [
      ['snapshot-index', sent.index],
      idField('remote-peer-id', peer),
      ['bytes', sent.size],
      ['size', goSize(sent.size)],
    ]);
  }
  member.disk.sentSnapshots = member.disk.sentSnapshots.map((sent) =>
    sent.peer === peer ? { ...sent, releaseAt: member.now + RELEASE_DELAY } : sent,
  );
  reportSnapshot(member.raft, peer, true);
}

/** Releases a snapshot that could not be delivered and reports the failure to Raft. */
export function onSnapshotLost(member: Member, peer: Id64): void {
  for (const sent of member.disk.sentSnapshots) if (sent.peer === peer) logSnapshotReleased(member, sent);
  member.disk.sentSnapshots = member.disk.sentSnapshots.filter((sent) => sent.peer !== peer);
  reportSnapshot(member.raft, peer, false);
}
