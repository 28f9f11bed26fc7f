/**
 * Compares a frame's members, leadership, majority and configuration with the facts from before. It does not ask what caused a
 * difference.
 */

import { memberName } from '../../base/index.ts';
import { hasLink, isFailedStart } from '../../sim/index.ts';
import { absenceOf, hears, isActive, quorumLossOf, reaches, reachesQuorum } from '../availability/index.ts';
import { leaderWithQuorum } from '../facts/leader.ts';
import { voterShortageOf } from '../facts/shortage.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type {
  ActionChange,
  ChangeData,
  ClusterFacts,
  MemberArrival,
  MemberFacts,
  Presence,
  VoterShortage,
} from '../frame/changeTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, namesOf, ordinalsOf } from '../frame/lookup.ts';
import { membershipStatusOf, presentOrdinals } from '../frame/membership.ts';
import { withNamedLinks } from '../frame/messageRules.ts';
import { hasQuorum } from '../frame/quorum.ts';
import { stopKindOf } from '../frame/stopLabel.ts';
import { safetyBreachOf } from '../selectors/safetyBreach.ts';
import { arrivedVoters } from './arrivedVotes.ts';
import { withPeriodOf } from './clusterPeriods.ts';
import { withNetworkAction } from './networkChanges.ts';

const NO_REPAIRS: readonly string[] = ['cut', 'isolate', 'stop', 'pause', 'shutdown', 'call', 'drop', 'hold'];
const NEW_MEMBER: MemberFacts = {
  presence: 'absent',
  since: 0,
  arrival: 'joined',
  leads: 0,
  campaigns: 0,
  reached: [],
  reachesQuorum: false,
};

/** `actions` are those of the frame's instant, and are among the changes. */
export function compareCluster(
  before: ClusterFacts,
  frame: Frame,
  actions: readonly ActionChange[],
): { readonly facts: ClusterFacts; readonly changes: readonly ChangeData[] } {
  const { config, newCluster } = frame;
  const shortage = voterShortageOf(frame);
  const leader = leaderWithQuorum(frame);
  const breach = safetyBreachOf(frame);
  const isJoint = config.votersOutgoing.length > 0;
  const mayBeRepaired = actions.some(mayRepair);
  const hasLostLeader = leader === undefined && before.periods.at(-1)?.hasLeader === true;
  const pairs = frame.members.map((member) => {
    const old = before.members[member.ordinal - 1] ?? NEW_MEMBER;
    const presence = presenceOf(frame, member, old, leader, shortage === undefined);
    return { member, old, now: factsOf(frame, member, old, presence, { mayBeRepaired, hasLostLeader }) };
  });
  const winner = pairs.find(({ old, now }) => now.leads > 0 && old.leads === 0)?.member;
  const begun = pairs.flatMap(({ old, now }) => (now.campaigns > old.campaigns ? now.campaigns : []));
  const facts: ClusterFacts = {
    ...before,
    campaigns: [...before.campaigns, ...begun].filter((term) => term >= Math.max(...begun) - 1),
    ...(winner && { rejections: [], campaigns: [] }),
    members: pairs.map(({ now }) => now),
    shortage,
    cut: frame.cut.slice(),
    hasHadLeader: before.hasHadLeader || frame.lastLedTerm > 0,
    ...(!isJoint && { voters: config.voters, learners: config.learners, unplacedVoters: config.unplacedVoters }),
    isJoint,
    generation: newCluster?.generation ?? 0,
    loss: frame.losses?.at(-1),
    breach: breach?.type,
    periods: withPeriodOf(before.periods, frame),
  };
  // A restore, or a bootstrap after wipes, also begins a generation.
  const forced =
    facts.generation > before.generation && actions.some(({ action }) => action.is === 'forceNewCluster') && newCluster;
  const listed = withNetworkAction(actions, before.cut, frame);
  // A command that follows the faults of its instant is listed after their effects, which it has not caused.
  const faultsEnd = listed.findLastIndex(({ call }) => call === undefined) + 1;
  const changes: readonly (ChangeData | false | undefined)[] = [
    ...listed.slice(0, faultsEnd).map((action) => withEffect(action, before, frame)),
    forced && { type: 'newCluster', member: memberName(forced.member), lost: forced.lost },
    isJoint && !before.isJoint && { type: 'joint' },
    membershipChange(before, facts, frame),
    ...pairs.map(({ member, old, now }) => leadershipEnd(frame, member, old, now)),
    ...pairs.map(({ member, old, now }) => campaignEnd(frame, member, old, now)),
    ...pairs.map(({ member, old, now }) => presenceChange(frame, member, old, now, before)),
    majorityChange(frame, before.shortage, shortage),
    winner && splitVoteBefore(frame, winner.term, before),
    winner && rejectedCandidates(frame, winner, before),
    ...pairs.map(({ member, old, now }) => electionChange(frame, member, old, now, before)),
    facts.loss && facts.loss.since !== before.loss?.since && { type: 'committedLoss', loss: facts.loss },
    breach && breach.type !== before.breach && { type: 'breach', breach },
    ...listed.slice(faultsEnd),
  ];
  return { facts, changes: changes.flatMap((change) => change || []) };
}

function majorityChange(frame: Frame, old: VoterShortage | undefined, shortage: VoterShortage | undefined): ChangeData | false {
  if (shortageKey(shortage) === shortageKey(old)) return false;
  if (shortage !== undefined) return { type: 'majorityLost', ...shortage, isStill: old !== undefined };
  const running = frame.members.filter((member) => member.isVoter && isActive(frame, member));
  const only = namesOf(running.filter((member) => reachesQuorum(frame, member)));
  return only.length > 0 && only.length < running.length ? { type: 'majorityBack', only } : { type: 'majorityBack' };
}

/** A lost majority is listed again when its sentence changes, and that counts only the running voters. */
function shortageKey(shortage: VoterShortage | undefined): string | undefined {
  return shortage && `${shortage.cause} ${shortage.names} ${shortage.voters} ${shortage.cause === 'processes' && shortage.have}`;
}

function mayRepair({ action, sources }: ActionChange): boolean {
  const losesAll = sources.some((source) => source.type === 'loss' && source.percent === 100);
  return !NO_REPAIRS.includes(action.is) && !losesAll;
}

/** What has happened to the cluster at the frame's instant. */
interface ClusterEvents {
  readonly mayBeRepaired: boolean;
  /** It had a leader with a quorum, and now has none. */
  readonly hasLostLeader: boolean;
}

function arrivalOf({ since }: MemberFrame, old: MemberFacts, presence: Presence, events: ClusterEvents): MemberArrival {
  if (presence === 'absent' || (old.arrival === 'joined' && old.presence !== 'present')) return 'joined';
  if (presence === 'cutOff') return 'back';
  const isSameProcess = since === old.since;
  switch (old.presence) {
    case 'blocked':
      return isSameProcess ? 'otherLeader' : 'back';
    case 'cutOff':
      return isSameProcess && !events.mayBeRepaired ? 'otherLeader' : 'back';
    case 'returning':
      // A member that is back, and has missed a leader since, no longer returns when it follows the next one.
      return isSameProcess && presence === 'returning' && events.hasLostLeader ? 'otherLeader' : old.arrival;
    default:
      return 'back';
  }
}

function factsOf(frame: Frame, member: MemberFrame, old: MemberFacts, presence: Presence, events: ClusterEvents): MemberFacts {
  const { role, term, since, former } = member;
  return {
    presence,
    since,
    arrival: arrivalOf(member, old, presence, events),
    leads: role === 'leader' && former === undefined ? term : 0,
    campaigns: role === 'candidate' && former === undefined ? term : 0,
    reached: ordinalsOf(frame.members.filter((other) => reaches(frame, member, other))),
    reachesQuorum: reachesQuorum(frame, member),
  };
}

function presenceOf(
  frame: Frame,
  member: MemberFrame,
  old: MemberFacts,
  leader: MemberFrame | undefined,
  hasMajority: boolean,
): Presence {
  const absence = absenceOf(frame, member);
  if (absence === 'joining' || member.former !== undefined || member.isAdded || membershipStatusOf(member) === 'removed')
    return 'absent';
  if (absence !== undefined) return absence;
  if (member.ending === 'shuttingDown') return 'shuttingDown';
  // Without a majority no member is more cut off than another.
  const isCutOff = leader
    ? !reaches(frame, leader, member)
    : hasMajority
      ? !reachesQuorum(frame, member)
      : old.presence === 'cutOff';
  if (isCutOff) return 'cutOff';
  const hasStayed = old.presence === 'present' && old.since === member.since;
  return hasStayed || (member.leader === leader?.ordinal && member.term === leader.term) ? 'present' : 'returning';
}

function presenceChange(
  frame: Frame,
  member: MemberFrame,
  old: MemberFacts,
  { presence, since, arrival }: MemberFacts,
  before: ClusterFacts,
): ChangeData | false | undefined {
  const leader = leaderWithQuorum(frame);
  const members = [member.name];
  const isOtherProcess = since !== old.since;
  const hasExited = member.health !== 'up' && isOtherProcess;
  if (hasExited && member.ending === 'removed') return { type: 'exitedRemoved', members };
  if (hasExited && !['crash', 'shutdown'].includes(member.ending ?? 'crash'))
    return member.health === 'threw'
      ? { type: 'threw', members }
      : { type: 'exited', members, cause: isFailedStart(member.ending) ? member.ending : undefined };
  if (presence === old.presence && (!isOtherProcess || presence === 'stopped')) return undefined;
  switch (presence) {
    case 'absent':
      // A removed member runs until it learns of its removal.
      return isOtherProcess && isActive(frame, member) && membershipStatusOf(member) === 'removed' && { type: 'starting', members };
    case 'returning':
      return isOtherProcess && { type: 'starting', members };
    case 'present':
      // A member that has only waited for its disk has never left its leader.
      if (old.presence === 'blocked' && !isOtherProcess) return undefined;
      // Neither has one whose leader has regained its majority.
      if (old.presence === 'cutOff' && !isOtherProcess && old.reached.includes(member.leader)) return undefined;
      return leader && leader !== member && { type: 'follows', members, leader: leader.name, arrival, isLearner: member.isLearner };
    case 'cutOff':
      return cutOffChange(frame, member, old, before);
    default:
      return { type: presence, members, ...stopKindOf([member]) };
  }
}

/** A member that runs on is not listed for lacking what it lacked before. */
function cutOffChange(frame: Frame, member: MemberFrame, old: MemberFacts, before: ClusterFacts): ChangeData | false {
  const leader = leaderWithQuorum(frame);
  const members = [member.name];
  const isBack = old.reached.length === 0 || old.since !== member.since;
  if (leader === undefined)
    return (
      (isBack || old.reachesQuorum) && { type: 'cutOff', members, lost: quorumLossOf(frame, member), wasApart: !old.reachesQuorum }
    );
  const wasApart = !old.reached.includes(leader.ordinal);
  const leaderBefore = before.members[leader.ordinal - 1] ?? NEW_MEMBER;
  const hasRegainedQuorum = leaderBefore.leads > 0 && leaderBefore.reached.length > 0 && !leaderBefore.reachesQuorum;
  if (wasApart && hasRegainedQuorum && !isBack) return false;
  return { type: 'cutOff', members, lost: hears(frame, leader, member) ? 'from' : 'to', wasApart };
}

/** A leader that stops is listed as a member that is down. */
function leadershipEnd(frame: Frame, member: MemberFrame, old: MemberFacts, now: MemberFacts): ChangeData | undefined {
  if (old.leads === 0 || now.leads > 0 || now.since !== old.since || member.former !== undefined) return undefined;
  const isVoter = (member.config ?? frame.config).voters.includes(member.ordinal);
  return {
    type: 'steppedDown',
    member: member.name,
    term: member.term,
    cause: member.term > old.leads ? 'laterTerm' : isVoter ? 'noQuorum' : 'removed',
  };
}

/** Ends a listed election, unless its candidate has stopped, or a winner, a later election or a stated failure ends it. */
function campaignEnd(frame: Frame, member: MemberFrame, old: MemberFacts, now: MemberFacts): ChangeData | false {
  const term = old.campaigns;
  if (term === 0 || now.campaigns > 0 || now.since !== old.since || member.former !== undefined) return false;
  if (frame.lastLedTerm >= term) return false;
  const begunAt = frame.changeList.findLastIndex((change) => change.type === 'campaigned' && change.members.includes(member.name));
  const later = frame.changeList.slice(begunAt + 1);
  if (later.some((change) => change.type === 'campaigned' && change.term > term)) return false;
  if (later.some((change) => change.type === 'notElected' && change.candidate === member.name)) return false;
  return { type: 'campaignFailed', members: [member.name], term };
}

function electionChange(
  frame: Frame,
  member: MemberFrame,
  old: MemberFacts,
  now: MemberFacts,
  before: ClusterFacts,
): ChangeData | false {
  const { name, term } = member;
  const isFirst = !before.hasHadLeader && frame.lastFault === undefined;
  if (now.campaigns > old.campaigns) return { type: 'campaigned', members: [name], term };
  if (now.leads === 0 || old.leads > 0) return false;
  const { transfer } = before;
  const voters = namesOf(arrivedVoters(frame, member, before));
  const electorate =
    frame.members.filter(({ name: each, isVoter }) => isVoter || voters.includes(each)).length + frame.config.unplacedVoters;
  const from = transfer?.to === name && transfer.term + 1 === term ? transfer.from : undefined;
  return { type: 'elected', leader: name, term, voters, electorate, from, isFirst };
}

function splitVoteBefore({ members }: Frame, wonTerm: number, { campaigns }: ClusterFacts): ChangeData | false {
  const term = wonTerm - 1;
  // A remaining candidate may still receive delayed votes.
  const isOver = !members.some((member) => member.term === term && member.role !== 'follower' && member.role !== 'preCandidate');
  return isOver && campaigns.filter((each) => each === term).length > 1 && { type: 'splitVote', term };
}

/** Finds the candidates whose logs were too old to win, even with every vote that was not rejected. */
function rejectedCandidates(frame: Frame, winner: MemberFrame, { rejections }: ClusterFacts): ChangeData | false {
  const couldWin = (member: MemberFrame) => {
    const hasRejected = (voter: MemberFrame) =>
      rejections.some((each) => each.candidate === member.ordinal && each.voter === voter.ordinal);
    const maySupport = (voter: MemberFrame) => reaches(frame, member, voter) && !(hasRejected(voter) && hasNewerLog(voter, member));
    return hasQuorum(frame.config, frame.members.filter(maySupport));
  };
  const rejected = frame.members.filter(({ ordinal }) => rejections.some(({ candidate }) => candidate === ordinal));
  const members = rejected.filter((member) => member !== winner && reachesQuorum(frame, member) && !couldWin(member));
  return members.length > 0 && { type: 'oldLog', members: namesOf(members) };
}

function membershipChange(before: ClusterFacts, after: ClusterFacts, { quorum, config }: Frame): ChangeData | false {
  const namesIn = (ordinals: readonly number[], ...others: readonly (readonly number[])[]) =>
    ordinals.filter((ordinal) => !others.flat().includes(ordinal)).map(memberName);
  const added = namesIn(after.voters, before.voters);
  const learners = namesIn(after.learners, before.learners);
  const removed = namesIn([...before.voters, ...before.learners], after.voters, after.learners);
  const voters = config.voters.length + config.unplacedVoters;
  const unplaced = after.unplacedVoters - before.unplacedVoters;
  const change = { type: 'membership', added, learners, removed, needed: quorum, voters } as const;
  return unplaced === 0 ? added.length + learners.length + removed.length > 0 && change : { ...change, unplaced };
}

/** Adds what only the frame knows of a fault: whether it lasts, and which of its links exist. */
function withEffect(change: ActionChange, before: ClusterFacts, frame: Frame): ActionChange {
  const { action: described, sources } = change;
  const links = sources.flatMap((source) => ('links' in source ? source.links : []));
  const { is, text, members } = described;
  if (is === 'call' || change.network !== undefined) return change;
  const isLasting = activeFaultsOf(frame).some(({ description: each, undo: [undo] }) => {
    const hasSameLinks = undo !== undefined && 'links' in undo && undo.links.every((link) => hasLink(links, ...link));
    return each.is === is && each.text === text && (`${each.members}` === `${members}` || (members.length === 0 && hasSameLinks));
  });
  const action = withNamedLinks(described, links, presentOrdinals(frame));
  const leads = members.length === 1 ? (before.members[(members[0] ?? 0) - 1]?.leads ?? 0) : 0;
  const isLeader = leads > 0 && before.members.every((other) => other.leads <= leads);
  return { ...change, action, isActive: isLasting, isLeader };
}
