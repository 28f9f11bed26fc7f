/**
 * Questions about leadership. A `no` follows from counting every message that may arrive. A `yes` needs one of two arguments: the
 * leader cannot be deposed (`isStable`), or the group's links either work or are dead, so that Raft elects one
 * (`electableMembers`).
 */
import { hasExpired, hasPassed, memoize, withHeartbeats } from '../frame/discreteState.ts';
import type { Flight, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, logEnd, logTerm, matchingIndex } from '../frame/lookup.ts';
import { hasQuorum } from '../frame/quorum.ts';
import { maxHarmlessDelay } from '../frame/timing.ts';
import {
  type Group,
  groupOf,
  groupsOf,
  hasPendingChange,
  hasPendingRequest,
  haveSameVoters,
  latestConfig,
  mayLearnOfChange,
} from './groups.ts';
import { canPersist, canRun, conditionsOf, configOf, isMemberOf, isVoterIn, statusOf } from './members.ts';
import { allOf, connects, delivers, exchanges, isInFlight, isOpen } from './messages.ts';
import type { Answer, Model } from './model.ts';
import { guarantees, isCommitStuck, lacksOwnEntry } from './switches.ts';
import { isDeadlocked, mayGetVote } from './votes.ts';

/** Below this many bytes per second, a snapshot may take longer than the horizon. */
const MIN_SNAPSHOT_BANDWIDTH = 1_000_000;

/** More round trips than these may take longer than the horizon. */
const MAX_PROBES = 12;

/** Whether the leader soon finds the last entry that the member shares with it. */
function findsMatch(model: Model, leader: MemberFrame, member: MemberFrame): boolean {
  return guarantees(model, 'rejectionHint') || logEnd(leader.log) - matchingIndex(model.frame, member, leader) <= MAX_PROBES;
}

export function isLeader(model: Model, member: MemberFrame): boolean {
  return member.role === 'leader' && canRun(model, member) !== 'no';
}

/** Whether the members that pass the test may be a quorum for this member, in a configuration that it has or may learn. */
export function mayHaveQuorum(model: Model, member: MemberFrame, test: (other: MemberFrame) => boolean): boolean {
  const group = groupOf(model, member);
  const passing = model.frame.members.filter(test);
  const own = configOf(model, member);
  const configs = [own, ...group.map((other) => configOf(model, other)).filter(({ index }) => index > own.index)];
  return configs.some((config) => hasQuorum(config, passing)) || mayLearnOfChange(model, group);
}

/** Whether a leader's new entries reach the member's disk, and the acknowledgements come back. */
export function replicates(model: Model, leader: MemberFrame, member: MemberFrame): Answer {
  if (member === leader) return canPersist(model, leader);
  const appends = allOf(canPersist(model, member), exchanges(model, 'MsgApp', leader, member));
  const matched = guarantees(model, 'probeFromEnd') ? matchingIndex(model.frame, member, leader) : 0;
  const mayNeedSnapshot = matched + 1 < leader.firstIndex || leader.progress[member.ordinal - 1]?.state === 'snapshot';
  const getsSnapshot =
    allOf(delivers(model, 'MsgSnap', leader, member), delivers(model, 'peer', member, leader)) === 'yes' &&
    model.frame.environment.bandwidth >= MIN_SNAPSHOT_BANDWIDTH;
  // Only a heartbeat's response makes the leader send again what was lost.
  const isCertain =
    guarantees(model, 'replication') &&
    findsMatch(model, leader, member) &&
    exchanges(model, 'MsgHeartbeat', leader, member) === 'yes' &&
    isMemberOf(configOf(model, leader), member) &&
    (member.wasJoining === true || isMemberOf(configOf(model, member), leader)) &&
    (!mayNeedSnapshot || getsSnapshot);
  return allOf(appends, isCertain ? 'yes' : 'uncertain');
}

/** Whether the member follows this leader, or will at its first message, and its election timer will always be reset in time. */
export function keepsFollowing(model: Model, leader: MemberFrame, member: MemberFrame): boolean {
  if (member === leader) return true;
  const { timing } = model.frame;
  const gap = timing.heartbeat / conditionsOf(model, leader).clockRate + 2 * maxHarmlessDelay(model);
  return (
    member.term <= leader.term &&
    member.role !== 'preCandidate' &&
    (member.former === undefined) === (leader.former === undefined) &&
    conditionsOf(model, member).process === 'running' &&
    delivers(model, 'MsgHeartbeat', leader, member) === 'yes' &&
    gap < (timing.electionTimeout - timing.heartbeat) / conditionsOf(model, member).clockRate &&
    (!isVoterIn(configOf(model, member), member) || !hasExpired(model.frame, member.timerAt - gap))
  );
}

/** Whether a membership change, a leadership transfer or a message of a later term is under way. */
function mayBeReplaced(model: Model, leader: MemberFrame): boolean {
  const isDisruptive = ({ kind, term, lostAt }: Flight) =>
    lostAt === undefined && (kind === 'timeoutNow' || (term > leader.term && kind !== 'preVote'));
  return (
    hasPendingChange(model, groupOf(model, leader)) ||
    statusOf(model, leader)?.transferee !== undefined ||
    hasPendingRequest(model, [leader], 'leader') ||
    (model.frame.lastLedTerm === leader.term && model.frame.newCluster === undefined
      ? model.frame
      : withHeartbeats(model.frame)
    ).flights.some(isDisruptive)
  );
}

/** Whether it leads until a message of a later term arrives. One that is paused in the frame may have such a message unread. */
function leadsWithoutCheckQuorum(model: Model, member: MemberFrame): boolean {
  const { timing, faults } = model.frame;
  const isRunning = member.health === 'up' && !faults.paused.includes(member.ordinal) && canPersist(model, member) === 'yes';
  return !timing.checkQuorum && guarantees(model, 'safety') && member.role === 'leader' && isRunning;
}

/** Whether its heartbeats prevent every election in its group, even if no response arrives. */
function preventsElections(model: Model, leader: MemberFrame): boolean {
  return (
    leadsWithoutCheckQuorum(model, leader) &&
    groupOf(model, leader).every(
      (member) =>
        isMemberOf(configOf(model, leader), member) && member.leader === leader.ordinal && keepsFollowing(model, leader, member),
    ) &&
    !mayBeReplaced(model, leader)
  );
}

/** Whether it leads, commits, and can be deposed neither by CheckQuorum nor by another member. */
export const isStable = memoize((model: Model, leader: MemberFrame): boolean => {
  const { timing } = model.frame;
  const config = configOf(model, leader);
  if (leader.role !== 'leader' || canPersist(model, leader) !== 'yes' || !config.voters.includes(leader.ordinal)) return false;
  if (isCommitStuck(model, leader) || lacksOwnEntry(model, leader)) return false;
  const group = groupOf(model, leader);
  const checkInterval = timing.electionTimeout / conditionsOf(model, leader).clockRate;
  const wasHeard = (member: MemberFrame) =>
    member === leader || !hasExpired(model.frame, (leader.heardAt[member.ordinal - 1] || leader.changedAt) + checkInterval / 2);
  if (!guarantees(model, 'termCheck') && group.some((other) => other !== leader && other.role === 'leader')) return false;
  const following = group.filter((member) => keepsFollowing(model, leader, member));
  const supporting = following.filter((member) => replicates(model, leader, member) === 'yes' && wasHeard(member));
  if (!hasQuorum(config, supporting) || checkInterval < 4 * maxHarmlessDelay(model) || mayBeReplaced(model, leader)) return false;
  // With PreVote and CheckQuorum, a member that hears a leader helps no other to raise its term. Thesis §4.2.3, §9.6.
  const isHarmless = (member: MemberFrame) =>
    timing.preVote &&
    timing.checkQuorum &&
    guarantees(model, 'safety') &&
    member.term <= leader.term &&
    member.former === undefined &&
    !hasQuorum(
      configOf(model, member),
      model.frame.members.filter(
        (voter) => !following.includes(voter) || voter.leader !== leader.ordinal || member.votes[voter.ordinal - 1] === 'granted',
      ),
    );
  return group.every(
    (member) => following.includes(member) || isHarmless(member) || staysStaleLeader(model, member, leader, following),
  );
});

/**
 * Whether `old` leads an earlier term, and never learns of the present one, so that it never campaigns. With PreVote and
 * CheckQuorum both off, the followers of `leader` ignore its messages.
 */
function staysStaleLeader(model: Model, old: MemberFrame, leader: MemberFrame, following: Group): boolean {
  const { timing } = model.frame;
  const ignores = (peer: MemberFrame) =>
    peer !== leader && following.includes(peer) && peer.leader === leader.ordinal && peer.term === leader.term;
  return (
    !timing.preVote &&
    old.term < leader.term &&
    leadsWithoutCheckQuorum(model, old) &&
    groupOf(model, old).every((peer) => peer === old || ignores(peer) || !isOpen(model, peer.ordinal, old.ordinal)) &&
    !withHeartbeats(model.frame).flights.some(({ to, lostAt }) => to === old.ordinal && lostAt === undefined)
  );
}

/** If the group will certainly have a leader that commits: the members that may be that leader. Otherwise empty. */
export function futureLeaders(model: Model, group: Group): Group {
  const stable = group.find((member) => isStable(model, member));
  return stable === undefined ? electableMembers(model, group) : [stable];
}

/** If Raft's usual conditions for an election hold in the group: the members that may win it. Otherwise empty. */
export const electableMembers = memoize((model: Model, group: Group): Group => {
  const { timing, flights } = model.frame;
  const config = latestConfig(model, group);
  // The others reject the messages of a removed member.
  const members = group.filter((member) => isMemberOf(config, member) || member.former !== undefined || member.role === 'leader');
  const isRegular = (member: MemberFrame) =>
    canPersist(model, member) === 'yes' &&
    Math.abs(conditionsOf(model, member).clockRate - 1) <= 0.25 &&
    members.every((other) => connects(model, member.ordinal, other.ordinal) !== 'uncertain' && findsMatch(model, member, other));
  const hasRules = guarantees(model, 'safety') && guarantees(model, 'election') && guarantees(model, 'olderEntries');
  if (!hasRules || !members.every(isRegular) || hasPendingChange(model, group)) return [];
  if (model.frame.environment.bandwidth < MIN_SNAPSHOT_BANDWIDTH && members.some(({ firstIndex }) => firstIndex > 1)) return [];
  const voters = members.filter((member) => isVoterIn(config, member));
  const withLatestConfig = voters.filter((member) => haveSameVoters(configOf(model, member), config));
  // A voter with an older configuration helps only if it knows the candidates, and need not be elected itself.
  const usableVoters = voters.filter(
    (member) =>
      withLatestConfig.includes(member) ||
      (withLatestConfig.every((other) => isMemberOf(configOf(model, member), other)) &&
        withLatestConfig.some((other) => !hasNewerLog(member, other))),
  );
  const peersOf = (member: MemberFrame) => usableVoters.filter((other) => connects(model, member.ordinal, other.ordinal) === 'yes');
  const canWin = (member: MemberFrame) =>
    hasQuorum(
      config,
      peersOf(member).filter((other) => !hasNewerLog(other, member)),
    );
  const isComplete = members.every((one) => members.every((other) => connects(model, one.ordinal, other.ordinal) === 'yes'));
  if (!withLatestConfig.some(canWin) || (!isComplete && !(timing.preVote && timing.checkQuorum))) return [];
  const connected = voters.filter((member) => hasQuorum(config, peersOf(member)));
  const mayLogsChange =
    members.some(({ role }) => role === 'leader') || flights.some(({ kind, lostAt }) => kind === 'append' && lostAt === undefined);
  return mayLogsChange && connected.length < voters.length ? [] : connected;
});

/** Whether the member, which does not lead now, may win an election. Never `yes`: the timeouts are random. */
export const canBeElected = memoize((model: Model, member: MemberFrame): Answer => {
  const { flights, timing, members } = model.frame;
  if (canRun(model, member) === 'no') return 'no';
  if (!guarantees(model, 'voteQuorum')) return 'uncertain';
  const group = groupOf(model, member);
  const mayBeVoter =
    [member, ...group].some((other) => isVoterIn(configOf(model, other), member)) || hasPendingChange(model, group);
  if (!mayBeVoter || group.some((other) => preventsElections(model, other))) return 'no';
  if (isDeadlocked(model, group)) return 'no';
  const mayPreVote = (voter: MemberFrame) =>
    member.votes[voter.ordinal - 1] === 'granted' ||
    exchanges(model, 'MsgPreVote', member, voter) !== 'no' ||
    flights.some(({ kind, lostAt, arrivesAt }) => lostAt === undefined && Number.isFinite(arrivesAt) && kind.startsWith('preVote'));
  // A leader can tell a member to campaign without PreVote.
  const needsPreVotes =
    timing.preVote &&
    member.role !== 'candidate' &&
    !members.some(({ role }) => role === 'leader') &&
    !flights.some(({ kind }) => kind === 'timeoutNow');
  if (needsPreVotes && !mayHaveQuorum(model, member, mayPreVote)) return 'no';
  return mayHaveQuorum(model, member, (voter) => mayGetVote(model, member, voter)) ? 'uncertain' : 'no';
});

/** Whether the member, as the leader that it is or may become, commits a new entry. */
export function canCommit(model: Model, member: MemberFrame): Answer {
  if (isStable(model, member)) return 'yes';
  if (!isLeader(model, member) && canBeElected(model, member) === 'no') return 'no';
  return mayHaveQuorum(model, member, (other) => mayAcknowledge(model, member, other)) ? 'uncertain' : 'no';
}

/** Whether a leader may commit a new entry in its present term. A member of a later term rejects it. */
export function mayCommitInTerm(model: Model, leader: MemberFrame): boolean {
  const accepts = ({ term }: MemberFrame) => term <= leader.term || !guarantees(model, 'termCheck');
  return mayHaveQuorum(model, leader, (other) => accepts(other) && mayAcknowledge(model, leader, other));
}

function mayAcknowledge(model: Model, leader: MemberFrame, member: MemberFrame): boolean {
  // A follower may acknowledge its commit index. If the leader lacks committed entries, that also counts for its next ones.
  if ((leader.progress[member.ordinal - 1]?.match ?? 0) > logEnd(leader.log)) return true;
  return (
    (canPersist(model, member) !== 'no' && exchanges(model, 'MsgApp', leader, member) !== 'no') ||
    mayBeMiscounted(model, leader, member)
  );
}

/** Whether the leader may take an acknowledgement of earlier entries for one of its whole log. */
export function mayBeMiscounted(model: Model, leader: MemberFrame, member: MemberFrame): boolean {
  return (
    !guarantees(model, 'exactAcks') &&
    (delivers(model, 'MsgAppResp', member, leader) !== 'no' || isInFlight(model, 'ack', member, leader))
  );
}

/** Whether one of these members commits a new entry, if necessary after an election. Omitted: any member. */
export function canAnyCommit(model: Model, members: Group = model.frame.members): Answer {
  const isCertain = (group: Group) => {
    const leaders = futureLeaders(model, group);
    return leaders.length > 0 && leaders.every((leader) => members.includes(leader));
  };
  if (groupsOf(model).some(isCertain)) return 'yes';
  return members.every((member) => canCommit(model, member) === 'no') ? 'no' : 'uncertain';
}

/** A member whose next message to this leader certainly deposes it with a newer term; a leader if there is one. Raft §5.1. */
export function sourceOfNewerTerm(model: Model, old: MemberFrame): MemberFrame | undefined {
  if (!guarantees(model, 'stepDown')) return undefined;
  const { members, timing } = model.frame;
  const newer = members.filter(
    (member) => member.term > old.term && isMemberOf(configOf(model, member), old) && isMemberOf(configOf(model, old), member),
  );
  const sends = (type: 'MsgHeartbeat' | 'MsgAppResp', from: MemberFrame, to: MemberFrame) =>
    delivers(model, type, from, to) === 'yes' && conditionsOf(model, from).clockRate >= 0.25;
  // With PreVote and CheckQuorum both off, a member does not respond to a leader of an earlier term.
  const responds = timing.preVote || timing.checkQuorum;
  return (
    newer.find((member) => member.role === 'leader' && sends('MsgHeartbeat', member, old) && canAnyCommit(model) === 'yes') ??
    newer.find((member) => responds && sends('MsgHeartbeat', old, member) && sends('MsgAppResp', member, old))
  );
}

/**
 * The members of a later term whose reply would depose this leader. Unlike Figure 2, etcd sends it only with PreVote or
 * CheckQuorum.
 */
export function membersIgnoring(model: Model, old: MemberFrame): Group {
  const { members, timing } = model.frame;
  if (timing.preVote || timing.checkQuorum || !guarantees(model, 'termCheck') || !guarantees(model, 'stepDown')) return [];
  return members.filter(
    (member) =>
      member.term > old.term &&
      isMemberOf(configOf(model, member), old) &&
      isMemberOf(configOf(model, old), member) &&
      exchanges(model, 'MsgHeartbeat', old, member) !== 'no',
  );
}

/** Whether a leader gives up its present term: for a newer one, or because it hears no quorum. Thesis §6.2. */
export function stepsDown(model: Model, leader: MemberFrame): Answer {
  if (isStable(model, leader)) return 'no';
  if (sourceOfNewerTerm(model, leader) !== undefined) return 'yes';
  const { timing, flights } = model.frame;
  const mayRespond = (member: MemberFrame) =>
    exchanges(model, 'MsgHeartbeat', leader, member) !== 'no' ||
    exchanges(model, 'MsgApp', leader, member) !== 'no' ||
    flights.some(
      ({ from, to, arrivesAt }) =>
        [from, to].includes(member.ordinal) &&
        [from, to].includes(leader.ordinal) &&
        Number.isFinite(arrivesAt) &&
        !hasPassed(model.frame, arrivesAt - timing.electionTimeout),
    );
  const ticks = canRun(model, leader) === 'yes' && conditionsOf(model, leader).clockRate >= 0.5;
  return timing.checkQuorum && ticks && !mayHaveQuorum(model, leader, mayRespond) ? 'yes' : 'uncertain';
}

/** Whether the member's log comes to hold everything that this leader has committed by now. */
export function catchesUp(model: Model, leader: MemberFrame, member: MemberFrame): Answer {
  const leaders = futureLeaders(model, groupOf(model, leader));
  const isLinked = (other: MemberFrame) => other === member || replicates(model, other, member) === 'yes';
  if (leaders.length > 0 && leaders.every(isLinked) && (guarantees(model, 'safety') || isStable(model, leader))) return 'yes';
  const needsSnapshot = logEnd(member.log) + 1 < leader.firstIndex;
  const isBlocked = delivers(model, needsSnapshot ? 'MsgSnap' : 'MsgApp', leader, member) === 'no';
  return canRun(model, member) === 'no' || (isBlocked && isStable(model, leader)) ? 'no' : 'uncertain';
}

/** Whether the member's entry at `index` is replaced by a different one that this leader has. Never `no`. Raft §5.3. */
export function overwrites(model: Model, leader: MemberFrame, member: MemberFrame, index: number): Answer {
  const differs = index <= logEnd(leader.log) && logTerm(leader.log, index) !== logTerm(member.log, index);
  const isKept = isStable(model, leader) || index <= leader.commitIndex;
  return differs && isKept && catchesUp(model, leader, member) === 'yes' ? 'yes' : 'uncertain';
}
