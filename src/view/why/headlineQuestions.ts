/** Chooses the questions about a headline. Each concerns something that it states, and has an answer that it does not give. */

import { actionRef, isFault, type JournalEntry } from '../../sim/index.ts';
import { activeLeaders, firstTimer, isActive, isCounted, leaderWithQuorum } from '../availability/index.ts';
import type { ClusterActivity, Explanation, Rationale } from '../explain/explanation.ts';
import { isAboutPhase } from '../explain/phaseReasons.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import type { WhySubject } from './subject.ts';

interface Headline extends Explanation {
  readonly frame: Frame;
  readonly journal: readonly JournalEntry[];
  /** The members that the small line names, then those of the large line. */
  readonly mentioned: readonly MemberFrame[];
  readonly leader: MemberFrame | undefined;
  /** The first leader that is mentioned; otherwise `leader`. */
  readonly namedLeader: MemberFrame | undefined;
}

type Topic = (headline: Headline) => WhySubject | readonly WhySubject[] | false | undefined;

const roleOf = ({ ordinal }: MemberFrame): WhySubject => ({ type: 'role', member: ordinal });
const entryOf = ({ log }: MemberFrame, index: number): WhySubject => ({ type: 'entry', term: logTerm(log, index), index });

const faults: Topic = ({ frame }) => activeFaultsOf(frame).length > 0 && { type: 'faults' };

/** How the leaders were elected, or why the previous one no longer leads, unless the user crashed or paused it. */
const leadership: Topic = ({ frame, leader, why, namedLeader, activity, mentioned }) => {
  if (activity !== undefined && leader !== undefined && !mentioned.includes(namedLeader ?? leader)) return undefined;
  const former = frame.members[frame.lastLeader - 1];
  // The role of a leader without a quorum would repeat the answer about its quorum.
  const isAsked = (each: MemberFrame) => each !== namedLeader || !['hearsNoQuorum', 'stepsDown'].includes(why.type);
  if (leader !== undefined || former === undefined) return activeLeaders(frame).filter(isAsked).map(roleOf);
  return (isActive(frame, former) || (former.health !== 'up' && (former.ending ?? 'crash') !== 'crash')) && roleOf(former);
};

/** The members that campaign, or whose campaign has failed. */
const candidates: Topic = ({ frame, mentioned }) =>
  mentioned.filter((member) => isActive(frame, member) && member.votes.length + member.refusals.length > 0).map(roleOf);

const timer: Topic = ({ frame, why }) => {
  const named = why.type === 'firstTimer' ? why.member : why.type === 'splitVotes' ? why.next : 'first' in why && why.first;
  return named !== undefined && named === firstTimer(frame)?.name && { type: 'firstTimer' };
};

/** Of the leader that the small line names first. */
const quorum: Topic = ({ namedLeader }) => namedLeader && { type: 'quorum', member: namedLeader.ordinal };

/** Why a write is committed, and why the request waits or has its response. */
const request: Topic = ({ frame, activity, why }) => {
  if (activity?.type !== 'command') return undefined;
  const call = frame.calls.find(({ id }) => id === activity.call);
  const isOnItsWay = activity.phase === 'asked' && !activity.isStuck && isAboutPhase(why);
  // These lines already say all that is known of the request.
  if (call === undefined || isOnItsWay || why.type === 'readChecks' || why.type === 'readConfirmed') return undefined;
  const { id, term, index } = call;
  const entry: WhySubject[] = index > 0 ? [{ type: 'entry', term, index }] : [];
  if (activity.phase === 'answered') return [{ type: 'response', call: id }, ...entry];
  return [...(activity.phase === 'committed' ? entry : []), { type: 'call', call: id }];
};

const result: Topic = ({ activity }) => {
  if (activity?.type !== 'result' || activity.result.type === 'watching') return undefined;
  const { type, call, entry } = activity.result;
  const entries: WhySubject[] = entry === undefined ? [] : [{ type: 'entry', ...entry }];
  return [{ type: ['failed', 'endpoints', 'running'].includes(type) ? 'call' : 'response', call }, ...entries];
};

const termChange: Topic = ({ mentioned: [member] }) => member && { type: 'term', member: member.ordinal };

const lastEntry: Topic = ({ leader }) => leader && entryOf(leader, logEnd(leader.log));

const configEntry: Topic = ({ leader, frame: { config } }) => leader && config.index > 0 && entryOf(leader, config.index);

const statedEntry: Topic = ({ activity }) =>
  activity !== undefined &&
  'call' in activity &&
  'index' in activity && { type: 'entry', term: activity.term, index: activity.index };

const expiry: Topic = ({ frame, activity }) =>
  activity?.type === 'leaseExpired' && { type: 'lease', term: logTerm(frame.committed, activity.index), index: activity.index };

const watchEvent: Topic = ({ frame, activity }) => {
  const call = frame.calls.findLast(
    ({ client, watch }) => watch && activity && 'clients' in activity && client === activity.clients[0],
  );
  const { latestChange: revision = 0, nextRevision = 0 } = call?.watch ?? {};
  return call && revision > 0 && revision < nextRevision && { type: 'watchEvent', call: call.id, revision };
};

const canceledWatch: Topic = ({ frame, activity }) => {
  const client = activity?.type === 'watchCanceled' ? activity.client : 0;
  const call = [frame.failedCalls?.[client], ...frame.calls].findLast((each) => each?.client === client && each.state === 'error');
  return call && { type: 'call', call: call.id };
};

const conflict: Topic = ({ frame, why }) => {
  const [first] = why.type === 'overwrites' ? why.conflicts : [];
  const member = frame.members.find(({ name }) => name === first?.members[0]);
  return first && member && entryOf(member, first.index);
};

const lag: Topic = ({ frame, leader, mentioned }) => {
  const member = leader && mentioned.find((each) => each !== leader && !isCounted(leader, each, logEnd(leader.log)));
  const isFollowed = member !== undefined && (member.isVoter || member.isLearner) && leader === leaderWithQuorum(frame);
  return leader && isFollowed && { type: 'lag', leader: leader.ordinal, member: member.ordinal };
};

const alarm: Topic = ({ leader }) => leader && { type: 'alarm', member: leader.ordinal };

/** The latest action that passes the test. */
const action =
  (test: (action: JournalEntry['action']) => boolean): Topic =>
  ({ frame, journal }) => {
    const entry = journal.findLast((each) => each.at <= frame.time && test(each.action));
    return entry && { type: 'event', ref: actionRef(entry) };
  };

const transferAction = action((each) => each.type === 'shutdown' || (each.type === 'call' && each.request.type === 'moveLeader'));

const ACTIVITY_TOPICS: Readonly<Partial<Record<ClusterActivity['type'], readonly Topic[]>>> = {
  command: [request],
  result: [result],
  fault: [(headline) => !['clockRate', 'wallClock'].includes(headline.why.type) && quorum(headline)],
  steppedDown: [({ frame, mentioned }) => mentioned.filter((member) => isActive(frame, member)).map(roleOf)],
  membership: [configEntry],
  fallsBehind: [lag],
  writeLost: [statedEntry],
  tookEffect: [statedEntry],
  watchEvents: [watchEvent],
  watchReplayed: [watchEvent],
  watchBehind: [lag],
  watchCanceled: [canceledWatch],
  leaseExpired: [expiry],
};

const REASON_TOPICS: Readonly<Partial<Record<Rationale['type'], readonly Topic[]>>> = {
  idle: [leadership, quorum],
  lags: [lag],
  snapshot: [lag],
  faultTolerance: [quorum],
  noElection: [({ frame }) => frame.members.some((member) => isActive(frame, member)) && { type: 'noElection' }],
  hearsNoQuorum: [quorum],
  stepsDown: [quorum],
  readChecks: [quorum],
  joint: [quorum, configEntry],
  leaderRemoved: [configEntry],

  firstTimer: [timer],
  preVote: [candidates],
  votes: [candidates],
  splitVotes: [candidates, timer],
  refused: [candidates],
  votesLost: [candidates],
  sawLaterTerm: [termChange],
  gaveUp: [termChange],
  lostWrite: [action(({ type }) => type === 'wipe')],
  firstEntry: [lastEntry],
  transfer: [transferAction],
  transferTimeout: [transferAction],

  overwrites: [conflict],
  alarm: [alarm],

  network: [quorum, candidates, faults],
  noHeartbeats: [timer, faults],
  waitsForSync: [faults],
  disk: [faults],
  clockRate: [faults],
  wallClock: [faults],
  faults: [faults, candidates],

  splitBrain: [action(({ type }) => type === 'forceNewCluster')],
  commitStuck: [lastEntry],
  commitIndex: [quorum],
  unsafe: [candidates],
};

/** The most direct question first. Empty if there is nothing to add to the headline. */
export function headlineQuestions(frame: Frame, explanation: Explanation, journal: readonly JournalEntry[]): WhySubject[] {
  const { lastFault } = frame;
  // A fault added while paused is not part of the run until playback resumes, so the run cannot explain it yet.
  if (
    lastFault !== undefined &&
    !hasPassed(frame, lastFault.at + 1) &&
    !journal.some(({ at, action }) => at === lastFault.at && isFault(action))
  )
    return [];
  const { why, activity } = explanation;
  const leaders = activeLeaders(frame);
  const mentioned = [...new Set(stringsIn([why, activity]))].flatMap(
    (name) => frame.members.find((one) => one.name === name) ?? [],
  );
  const namedLeader = mentioned.find((member) => leaders.includes(member)) ?? leaders[0];
  const headline = { ...explanation, frame, journal, mentioned, leader: leaders[0], namedLeader };
  const topics = [...((activity && ACTIVITY_TOPICS[activity.type]) ?? []), ...(REASON_TOPICS[why.type] ?? []), leadership];
  const subjects = topics.flatMap((topic) => topic(headline) || []);
  return [...new Map(subjects.map((subject) => [JSON.stringify(subject), subject])).values()];
}

/** The headline's data names members by their names, at any depth. */
function stringsIn(data: unknown): readonly string[] {
  if (typeof data === 'string') return [data];
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(stringsIn) : [];
}
