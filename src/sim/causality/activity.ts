/** Filters that tell from two states of a run whether a kind of Raft activity may have happened between them. */
import { ZERO_ID } from '../../base/index.ts';
import { type MemberId, type Message, raftFirstIndex, raftLastIndex, raftTermAt } from '../../engine/raft/index.ts';
import type { Member } from '../../engine/server/index.ts';
import { roleVersionOf, unsentMessages } from './memberTrace.ts';
import { changeFilter, type RunBetweenAdvances, type SpanFilter } from './recording.ts';

/**
 * `election`: a boot, a campaign, or a message of another term. `snapshot`: a MsgSnap. `truncation`: a follower removes entries.
 * `replication`: anything but heartbeats and quorum checks.
 */
export type ActivityKind = 'election' | 'snapshot' | 'truncation' | 'replication' | 'checkQuorum' | 'any';

const mayElect: SpanFilter = (before, after) =>
  hasActed(before, after) || hasRoleChanged(before, after) || !isStable(before) || !isStable(after);

export const ACTIVITY_FILTERS: Readonly<Record<ActivityKind, SpanFilter>> = {
  election: mayElect,
  snapshot: (before, after) => mayElect(before, after) || mayNeedSnapshot(before, after),
  truncation: (before, after) => mayElect(before, after) || mayTruncate(before),
  replication: (before, after) =>
    mayElect(before, after) || hasLogOrCallChanged(before, after) || !isIdle(before) || !isIdle(after),
  checkQuorum: ({ kernel }) => kernel.scenario.checkQuorum,
  any: () => true,
};

const hasActed = changeFilter(({ kernel }) => kernel.done);
const hasRoleChanged = changeFilter((run) => membersOf(run).map(roleVersionOf).join());
const hasLogOrCallChanged = changeFilter((run) =>
  [
    ...membersOf(run).map(({ raft }) => `${raftLastIndex(raft)} ${raft.log.committed} ${raft.reads.confirmed}`),
    ...[...run.kernel.clients.values()].map(({ sequence }) => sequence),
  ].join(),
);

/** All members are in one term and know its leader, and no message of an election or another term is pending. */
function isStable(run: RunBetweenAdvances): boolean {
  const members = membersOf(run);
  const term = members[0]?.raft.term;
  return (
    members.every(({ raft, appliedIndex }) => raft.term === term && raft.lead !== ZERO_ID && appliedIndex === raft.log.committed) &&
    pendingMessages(run).every((message) => !message.type.includes('Vote') && (message.term === term || message.term === 0))
  );
}

/** Whether a MsgSnap is pending, or the leader compacts entries that a follower had not acknowledged before. */
function mayNeedSnapshot(before: RunBetweenAdvances, after: RunBetweenAdvances): boolean {
  const firstIndex = Math.max(...membersOf(after).map(({ raft }) => raftFirstIndex(raft)));
  const peers = membersOf(before).flatMap(({ raft }) => (raft.role === 'StateLeader' ? raft.tracker.progress : []));
  return (
    peers.some(({ matchIndex }) => matchIndex + 1 < firstIndex) || pendingMessages(before).some(({ type }) => type === 'MsgSnap')
  );
}

/** A log that ends in the current term is a prefix of the leader's, unless an unsafe switch is on. */
function mayTruncate(run: RunBetweenAdvances): boolean {
  return (
    run.kernel.scenario.unsafe !== undefined ||
    membersOf(run).some(({ raft }) => raftTermAt(raft, raftLastIndex(raft)) !== raft.term)
  );
}

/** No write, read or catch-up is in progress, and only heartbeats are pending. */
function isIdle(run: RunBetweenAdvances): boolean {
  const members = membersOf(run);
  const isRunning = (id: MemberId) => members.some(({ raft }) => raft.id === id);
  const isCaughtUp = ({ raft }: Member) =>
    raft.role !== 'StateLeader' ||
    (members.every((other) => raft.tracker.progress.some(({ id }) => id === other.raft.id)) &&
      raft.tracker.progress.every(
        (peer) => !isRunning(peer.id) || (peer.state === 'StateReplicate' && peer.matchIndex === raftLastIndex(raft)),
      ));
  const isWaiting = ({ disk, writes, reads, raft }: Member) =>
    disk.writing.length + writes.pending.size + raft.reads.unconfirmed.length > 0 || reads.round !== undefined;
  return (
    members.every((member) => isCaughtUp(member) && !isWaiting(member)) &&
    pendingMessages(run).every(({ type }) => type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp')
  );
}

function membersOf({ hosts }: RunBetweenAdvances): Member[] {
  return [...hosts.values()].map(({ member }) => member);
}

/** The Raft messages that are unsent, in flight or held. */
function pendingMessages(run: RunBetweenAdvances): Message[] {
  const { members, messageFaults } = run.kernel;
  const queued = [...members.flatMap(({ inbox }) => inbox), ...[...messageFaults.held.values()].flat()];
  return [
    ...queued.flatMap(({ input }) => (input.type === 'message' ? input.message : [])),
    ...membersOf(run).flatMap(unsentMessages),
  ];
}
