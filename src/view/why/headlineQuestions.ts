/** Chooses the questions whose answers explain a headline. */
import { actionRef, type JournalEntry } from '../../sim/index.ts';
import type { Explanation, Rationale } from '../explain/explanation.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { highestTermLeader, logEnd, logTerm } from '../frame/lookup.ts';
import type { WhySubject } from './subject.ts';

interface Headline {
  readonly frame: Frame;
  /** The entries up to the frame. */
  readonly journal: readonly JournalEntry[];
  /** The members that the line below the headline names, then those of the headline itself. */
  readonly mentioned: readonly MemberFrame[];
  readonly leader: MemberFrame | undefined;
}

type Topic = (headline: Headline) => readonly WhySubject[];

const roleOf = ({ ordinal }: MemberFrame): WhySubject => ({ type: 'role', member: ordinal });
const entryOf = ({ log }: MemberFrame, index: number): WhySubject => ({ type: 'entry', term: logTerm(log, index), index });

const faults: Topic = () => [{ type: 'faults' }];

/** How the leader was elected, or why the previous one no longer leads. */
const leadership: Topic = ({ frame, mentioned, leader }) => {
  const member = leader ?? frame.members[frame.lastLeader - 1] ?? mentioned[0];
  return member === undefined ? [] : [roleOf(member)];
};

const leaders: Topic = ({ frame }) => frame.members.filter(({ role, health }) => role === 'leader' && health === 'up').map(roleOf);

const candidates: Topic = ({ mentioned }) =>
  mentioned.filter(({ role }) => role === 'candidate' || role === 'preCandidate').map(roleOf);

/** The member whose request for votes was refused. */
const refusal: Topic = ({ mentioned }) => mentioned.filter(({ refusals }) => refusals.length > 0).map(roleOf);

/** Of the leader that the headline names first; without one, of a running voter. */
const quorum: Topic = ({ frame, mentioned, leader }) => {
  const running = frame.members.filter(({ health, isVoter }) => health === 'up' && isVoter);
  const member = mentioned.find(({ role, health }) => role === 'leader' && health === 'up') ?? leader ?? running[0];
  return member === undefined ? [{ type: 'faults' }] : [{ type: 'quorum', member: member.ordinal }];
};

const request: Topic = ({ frame }) => {
  const requests = frame.calls.filter(({ kind }) => kind !== 'watch' && kind !== 'memberList' && kind !== 'other');
  const call = requests.findLast(({ state }) => state === 'open') ?? requests.at(-1);
  return call === undefined ? [] : [{ type: 'call', call: call.id }];
};

const lastEntry: Topic = ({ leader }) => (leader === undefined ? [] : [entryOf(leader, logEnd(leader.log))]);

const configEntry: Topic = ({ leader, frame: { config } }) =>
  leader === undefined || config.index === 0 ? [] : [entryOf(leader, config.index)];

/** The first entry that differs from the leader's, of the first named member that has one. */
const conflict: Topic = ({ mentioned, leader }) =>
  mentioned
    .flatMap((member) => {
      if (leader === undefined) return [];
      for (let index = Math.max(member.commitIndex + 1, leader.firstIndex); index <= logEnd(member.log); index++)
        if (logTerm(member.log, index) !== logTerm(leader.log, index)) return [entryOf(member, index)];
      return [];
    })
    .slice(0, 1);

const lag: Topic = ({ mentioned, leader }) => {
  const member = mentioned.find((each) => each !== leader);
  return leader === undefined || member === undefined ? [] : [{ type: 'lag', leader: leader.ordinal, member: member.ordinal }];
};

const alarm: Topic = ({ leader }) => (leader === undefined ? [] : [{ type: 'alarm', member: leader.ordinal }]);

/** The latest action that passes the test. */
const action =
  (test: (action: JournalEntry['action']) => boolean): Topic =>
  ({ journal }) => {
    const entry = journal.findLast((each) => test(each.action));
    return entry === undefined ? [] : [{ type: 'event', ref: actionRef(entry) }];
  };

const transferAction = action((each) => each.type === 'shutdown' || (each.type === 'call' && each.request.type === 'moveLeader'));

/** By the type of the line below the headline. A question without an answer is not shown. */
const TOPICS: Readonly<Record<Rationale['type'], readonly Topic[]>> = {
  idle: [leadership, quorum],
  heartbeats: [leadership, quorum],
  singleMember: [leadership, quorum],
  operational: [faults, leadership],
  faultTolerance: [quorum, leadership],
  tooFew: [quorum, leadership],
  hearsNoQuorum: [quorum],
  stepsDown: [quorum, leadership],
  learnsNewTerm: [leadership, leaders],
  joint: [quorum, configEntry],
  leaderRemoved: [configEntry, leadership],

  firstTimer: [leadership],
  preVote: [candidates, leadership],
  votes: [candidates, leadership],
  splitVotes: [candidates, leadership],
  refused: [refusal, candidates, leadership],
  firstEntry: [lastEntry, leadership],
  transfer: [transferAction, leadership],
  transferTimeout: [transferAction, leadership],
  shuttingDown: [transferAction, leadership],

  sent: [request],
  forwarded: [request],
  request: [request],
  counting: [request],
  readChecks: [request],
  onMajority: [request],
  compareHeld: [request],
  compareFailed: [request],
  neverCommitted: [request],
  compacted: [request, lastEntry],
  revoked: [],

  overwrites: [conflict, leadership],
  lags: [lag],
  snapshot: [lag],
  alarm: [alarm],

  noHeartbeats: [faults, leadership],
  waitsForSync: [faults],
  disk: [faults],
  clockRate: [faults],
  wallClock: [faults],
  faults: [faults, request, candidates, lag],

  splitBrain: [action(({ type }) => type === 'forceNewCluster'), leaders],
  breach: [leaders, request],
  unsafe: [request, candidates, leadership],
};

/** The most direct question first. */
export function headlineQuestions(frame: Frame, explanation: Explanation, journal: readonly JournalEntry[]): WhySubject[] {
  const { why, activity, leaderStatus } = explanation;
  const leader = highestTermLeader(frame);
  const mentioned = [...new Set(stringsIn([why, activity, leaderStatus]))].flatMap(
    (name) => frame.members.find((member) => member.name === name) ?? [],
  );
  const headline = { frame, mentioned, leader, journal: journal.filter(({ at }) => at <= frame.time) };
  const topics = [...TOPICS[why.type], ...(activity !== undefined && 'operation' in activity ? [request] : [])];
  const expiry: WhySubject[] =
    why.type === 'revoked' && leader !== undefined
      ? [{ type: 'lease', term: logTerm(leader.log, why.index), index: why.index }]
      : [];
  const subjects = [...expiry, ...topics.flatMap((topic) => topic(headline))];
  // A request has left the frame shortly before its headline ends.
  if (subjects.length === 0) subjects.push(...lastEntry(headline), ...faults(headline));
  return [...new Map(subjects.map((subject) => [JSON.stringify(subject), subject])).values()];
}

/** The headline's data names members by their names, at any depth. */
function stringsIn(data: unknown): readonly string[] {
  if (typeof data === 'string') return [data];
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(stringsIn) : [];
}
