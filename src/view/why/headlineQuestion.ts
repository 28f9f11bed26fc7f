/**
 * Chooses the question about the headline's large line. A headline has none if the user caused it directly, or if the run can add
 * nothing to its two lines.
 */
import { isFault, type JournalEntry, type LogPosition } from '../../sim/index.ts';
import { isCounted } from '../availability/index.ts';
import type { ClusterActivity, Explanation, LeaderStatus, Rationale } from '../explain/explanation.ts';
import { quorumObstacleOf } from '../facts/electionObstacle.ts';
import { activeLeaders, firstTimer, leaderWithQuorum } from '../facts/leader.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import type { RoleChange, WhySubject } from './subject.ts';

type Choice = WhySubject | false | undefined;
type Chooser<Line> = (line: Line, frame: Frame, smallLine: Rationale) => Choice;
type QuestionTable<Line extends { readonly type: string }> = {
  readonly [Type in Line['type']]: Chooser<Line & { readonly type: Type }> | 'none';
};

const STATUS_QUESTIONS: QuestionTable<LeaderStatus> = {
  leads: win,
  twoLeaders: ({ current, canCommit }, frame) =>
    canCommit !== undefined && quorum(activeLeaders(frame).find(({ name }) => name !== current)),
  cutOffLeader: ({ leader }, frame) => quorum(named(frame, leader)),
  noLeaderYet: timer,
  noLeader: timer,
  noElection,
  blockedLeader: 'none',
  splitBrain: 'none',
  breach: 'none',
};

const ACTIVITY_QUESTIONS: QuestionTable<ClusterActivity> = {
  command: ({ call, phase, isStuck }, _, smallLine) => {
    const isOnItsWay =
      !isStuck &&
      (smallLine.type === 'readChecks' || (phase === 'asked' && ['sent', 'readAsked', 'request'].includes(smallLine.type)));
    return !isOnItsWay && { type: phase === 'answered' ? 'response' : 'call', call };
  },
  waits: ({ call }) => ({ type: 'call', call }),
  result: ({ result }) => outcome(result),
  storedOn: ({ call }) => ({ type: 'response', call }),
  writeLost: entry,
  tookEffect: entry,
  writeDiscarded: ({ call }, frame) => entry(frame.entryOfCall.get(call)),
  replaces: ({ members }, frame) => entry(named(frame, members[0])?.truncation),
  conflicts: (_, frame, smallLine) => {
    const [conflict] = smallLine.type === 'overwrites' ? smallLine.conflicts : [];
    const member = named(frame, conflict?.members[0]);
    return conflict && member && entry({ term: logTerm(member.log, conflict.index), index: conflict.index });
  },
  lostWrite: 'none',
  lock: 'none',

  elected: win,
  campaigns: ({ candidates }, frame) => roleChange(named(frame, candidates[0]), 'campaigns'),
  campaigned: ({ members }, frame) => roleChange(named(frame, members[0]), 'campaigns'),
  missedHeartbeats: ({ members }, frame) => roleChange(named(frame, members[0]), 'campaigns'),
  notElected: ({ candidate }, frame) => campaign(named(frame, candidate)),
  oldLog: ({ members }, frame) => campaign(named(frame, members[0])),
  campaignFailed: ({ members, term }, frame) => campaign(named(frame, members[0]), term),
  splitVote: ({ term }, frame) =>
    campaign(
      frame.members.find((each) => each.term === term && each.vote === each.ordinal),
      term,
    ),
  steppedDown: ({ member }, frame) => roleChange(named(frame, member), 'steppedDown'),
  majorityLost: noElection,
  majorityBack: 'none',
  transfer: 'none',
  transferFailed: 'none',

  follows: ({ members }, frame) => {
    const member = named(frame, members[0]);
    // After a short pause or cut, the member has followed its leader all along.
    return member && member.changedAt >= (frame.lastFault?.at ?? 0) && roleChange(member, 'follows');
  },
  fallsBehind: ({ members }, frame) => lag(frame, named(frame, members[0])),
  stopped: exit,
  exited: exit,
  exitedRemoved: 'none',
  threw: exit,
  caughtUp: 'none',
  starting: 'none',
  shuttingDown: 'none',
  paused: 'none',
  blocked: 'none',
  cutOff: 'none',
  membership: 'none',
  joint: 'none',
  newCluster: 'none',

  watchEvents: watchEvent,
  watchReplayed: watchEvent,
  watchBehind: lateWatch,
  watchMissed: lateWatch,
  watchSkipped: 'none',
  watchCanceled: 'none',
  watchBroken: 'none',
  watchResumed: 'none',
  leaseExpired: ({ index }, frame) => ({ type: 'lease', term: logTerm(frame.committed, index), index }),
  leasesRestarted: 'none',
  alarm: ({ alarm }, frame) => alarm && { type: 'alarm', member: frame.lastLeader },
  autoCompacted: 'none',

  fault: 'none',
  network: 'none',
  dropped: 'none',
  messageOutcome: 'none',
  disk: 'none',
  breach: 'none',
};

export function headlineQuestion(frame: Frame, explanation: Explanation, journal: readonly JournalEntry[]): WhySubject | undefined {
  const { activity, leaderStatus, why } = explanation;
  const row = activity ? ACTIVITY_QUESTIONS[activity.type] : STATUS_QUESTIONS[leaderStatus.type];
  if (row === 'none' || hasPendingFault(frame, journal)) return undefined;
  // The type checker cannot correlate a table's row with the line's own type.
  const choose = row as Chooser<ClusterActivity | LeaderStatus>;
  return choose(activity ?? leaderStatus, frame, why) || undefined;
}

/** The questions about the state of the whole cluster, whatever the headline says. Some may have no answer. */
export function clusterQuestions(frame: Frame): readonly WhySubject[] {
  const leaders = activeLeaders(frame);
  const hasFaults = activeFaultsOf(frame).length > 0;
  const choices: Choice[] = [
    ...leaders.map(quorum),
    noElection(undefined, frame) ?? (leaders.length === 0 && timer(undefined, frame)),
    hasFaults && { type: 'faults' },
    { type: 'alarm', member: frame.lastLeader },
    // A member stays behind for a while after its fault has ended.
    ...frame.members.map((member) => frame.lastFault !== undefined && lag(frame, member)),
  ];
  return choices.flatMap((choice) => choice || []);
}

/** A fault added while paused is not part of the run until playback resumes, so the run cannot explain it yet. */
export function hasPendingFault(frame: Frame, journal: readonly JournalEntry[]): boolean {
  const { lastFault } = frame;
  if (lastFault === undefined || hasPassed(frame, lastFault.at + 1)) return false;
  return !journal.some(({ at, action }) => at === lastFault.at && isFault(action));
}

function named(frame: Frame, name: string | undefined): MemberFrame | undefined {
  return frame.members.find((member) => member.name === name);
}

function campaign(member: MemberFrame | undefined, term?: number): Choice {
  return member && { type: 'campaign', member: member.ordinal, ...(term !== undefined && { term }) };
}

function win({ leader, term }: { readonly leader: string; readonly term: number }, frame: Frame): Choice {
  return campaign(named(frame, leader), term);
}

function roleChange(member: MemberFrame | undefined, change: RoleChange): Choice {
  return member && { type: 'roleChange', member: member.ordinal, change };
}

function quorum(leader: MemberFrame | undefined): Choice {
  return leader && { type: 'quorum', member: leader.ordinal };
}

function timer(_: unknown, frame: Frame): Choice {
  return firstTimer(frame) && { type: 'noLeader' };
}

function noElection(_: unknown, frame: Frame): Choice {
  return frame.members.some(({ health }) => health === 'up') ? quorumObstacleOf(frame) && { type: 'noElection' } : undefined;
}

function entry(position: LogPosition | undefined): Choice {
  return position && { type: 'entry', term: position.term, index: position.index };
}

/** An error that the member sent at once is its own explanation. */
function outcome(result: CommandResult): Choice {
  const { call } = result;
  if (result.type === 'failed' && result.request === 'watch' && result.cause === 'error') return { type: 'call', call };
  if (result.type === 'failed') return (result.cause === 'timeout' || result.cause === 'connection') && { type: 'call', call };
  const isWrite =
    result.entry !== undefined && ['put', 'delete', 'compaction', 'leaseGranted', 'leaseRevoked', 'members'].includes(result.type);
  return (isWrite || result.type === 'get' || result.type === 'txn') && { type: 'response', call };
}

/** Only a process that ended by itself needs an explanation. */
function exit({ members }: { readonly members: readonly string[] }, frame: Frame): Choice {
  const member = named(frame, members[0]);
  const isOwnExit = member?.ending !== undefined && !['crash', 'shutdown', 'shuttingDown'].includes(member.ending);
  return isOwnExit && { type: 'role', member: member.ordinal };
}

function lag(frame: Frame, member: MemberFrame | undefined): Choice {
  const leader = leaderWithQuorum(frame);
  if (leader === undefined || member === undefined || member === leader || !(member.isVoter || member.isLearner)) return undefined;
  return !isCounted(leader, member, logEnd(leader.log)) && { type: 'lag', leader: leader.ordinal, member: member.ordinal };
}

function watchOf(frame: Frame, client: number | undefined): Frame['calls'][number] | undefined {
  return frame.calls.findLast((call) => call.watch && call.client === client);
}

function watchEvent({ clients }: { readonly clients: readonly number[] }, frame: Frame): Choice {
  const call = watchOf(frame, clients[0]);
  const { latestChange: revision = 0, nextRevision = 0 } = call?.watch ?? {};
  return call && revision > 0 && revision < nextRevision && { type: 'watchEvent', call: call.id, revision };
}

/** The watch is late because its member is. */
function lateWatch({ client }: { readonly client: number }, frame: Frame): Choice {
  return lag(frame, frame.members[(watchOf(frame, client)?.member ?? 0) - 1]);
}
