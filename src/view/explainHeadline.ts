/**
 * Chooses the headline above the stage from the list of changes. Its large line is the most important recent change that still holds,
 * with the next one, and its small line is the reason. The result is data (`explain/explanation.ts`), which each language formats.
 */
import { ONE_ACTION } from './changes/changeList.ts';
import { isOfCallsUpTo, isStatedBy } from './explain/changeRows.ts';
import { explainCommand, explainFirstEntry } from './explain/clientRequests.ts';
import { explainChange } from './explain/explainChange.ts';
import type { Explanation, Finding, Rationale } from './explain/explanation.ts';
import { explainTolerance } from './explain/faultTolerance.ts';
import { situationOf } from './explain/leadership.ts';
import { explainLag, explainLogConflict, explainTransfer } from './explain/members.ts';
import { areLeasesStopped, keepsWrites } from './explain/now.ts';
import { type ChangeKind, kindOf, RANKING } from './explain/ranking.ts';
import type { Situation } from './explain/situation.ts';
import { withUnsafeSwitches } from './explain/unsafeRuns.ts';
import type { Change } from './frame/changeTypes.ts';
import type { Frame } from './frame/frame.ts';

export type { ClusterActivity, Explanation, LeaderStatus, Rationale, ServiceStatus, VoteRejection } from './explain/explanation.ts';
export type { RequestState } from './frame/callPhase.ts';
export type { SafetyBreach } from './frame/logTypes.ts';

export interface HeadlineOptions {
  /** The calls up to this one are not in the headline, like those that the page makes itself. Omitted: no call has a result. */
  readonly resultsAfter?: number;
  /** Leaves out of the large line what would answer a challenge: lost data, and who can still serve. */
  readonly isWithheld?: boolean;
}

/** A change that still holds. The leadership has none of its own, since several changes make it up. */
interface Subject {
  readonly kind: ChangeKind;
  readonly finding: Finding;
  readonly change?: Change;
}

/** A change is recent within this many election timeouts of the newest. */
const RECENT = 3;
/** The changes that say what became of a command. */
const OUTCOMES = /^(?:result|watch|lock|storedOn|writeLost|tookEffect)/;
const CAMPAIGNS = /^(?:campaigns|noWinner|notElected)$/;
/** These are kept from the student in a challenge. */
const ANSWERS = /^(?:committedLoss|newCluster|leasesRestarted)/;

export function explain(frame: Frame, { resultsAfter, isWithheld = false }: HeadlineOptions = {}): Explanation {
  const situation = situationOf(frame, isWithheld);
  const { leader, leadership } = situation;
  if (leadership.leaderStatus.type === 'splitBrain') return leadership;
  const changes = frame.changeList.filter(
    (change) =>
      !(isWithheld && ANSWERS.test(change.type)) &&
      (resultsAfter === undefined ? !OUTCOMES.test(change.type) : !isOfCallsUpTo(change, resultsAfter)),
  );
  const [first, second] = chooseSubjects(changes, situation);
  const finding = first?.finding ?? explainSteadyState(situation, resultsAfter);
  const isBack = first?.kind === 'member' && ['follows', 'caughtUp'].includes(first.finding.activity?.type ?? '');
  const action = changes.findLast(({ type }) => type === 'action');
  return withUnsafeSwitches(frame, {
    ...leadership,
    ...finding,
    ...(isBack && leader !== undefined && leader.changedAt < (action?.at ?? 0) && { stillLeads: true }),
    ...(first && second && { second: secondOf(first, second) }),
    why: finding?.why ?? defaultReason(situation, finding),
  });
}

function secondOf(first: Subject, { kind, change, finding: { activity, why } }: Subject): Explanation['second'] {
  // The reason for a client's or a command's outcome says more than that for the cluster's state.
  const isOutcome = kind !== first.kind && (kind === 'client' || kind === 'result' || change?.type === 'alarm');
  return {
    activity,
    why: isOutcome || first.finding.why === undefined ? why : undefined,
    isEarlier: kind === first.kind && change !== undefined && change.id < (first.change?.id ?? 0),
    isMinor: kind === 'member' || kind === 'action',
  };
}

function chooseSubjects(changes: readonly Change[], situation: Situation): readonly (Subject | undefined)[] {
  const { recent, isAfterCommand } = recentSubjects(changes, situation);
  const standing = standingSubject(changes, situation);
  const ranked = [...recent];
  if (situation.leader === undefined && situation.frame.clusterFacts.shortage === undefined)
    ranked.push({ kind: isAfterCommand && recent.length > 0 ? 'action' : 'leader', finding: { why: situation.leadership.why } });
  ranked.sort((a, b) => rankOf(a) - rankOf(b));
  const [first = standing, ...others] = ranked;
  const activity = first?.finding.activity;
  if (first === undefined || (activity?.type === 'command' && activity.completes === 'yes')) return [first];
  const major = others.filter(({ kind }) => kind !== 'member' && kind !== 'action');
  const candidates = [standing, ...major, unchangedBy(activity, situation), ...others, absenceBehind(activity, changes, situation)];
  const second = candidates.find((other) => other !== undefined && isAddition(other, first));
  return first.kind === 'action' && second !== undefined && second === standing ? [second, first] : [first, second];
}

/** Among equals, the newest comes first, except that a new leader matters more than the end of the old one. */
function rankOf({ kind, change }: Subject): number {
  return RANKING.indexOf(kind) + (change?.type === 'steppedDown' ? 0.5 : 0);
}

/** Whether a second sentence says something else than the first. */
function isAddition({ finding: { activity }, change, kind }: Subject, first: Subject): boolean {
  if (change === undefined || first.change === undefined) return change !== first.change;
  const stated = first.finding.activity;
  if (change.type === 'storedOn')
    return stated?.type === 'result' && stated.result.type === 'put' && stated.result.call === change.call;
  if (first.change.type === 'steppedDown' && change.type === 'caughtUp') return false;
  if (first.change.type === 'writeLost' && activity?.type === 'command') return false;
  if (first.change.type === 'lock') return change.type === 'lock' && change.contender.key !== first.change.contender.key;
  if (change.type === first.change.type || isStatedBy(change, stated)) return false;
  // Of two commands the later counts, and a member has one story: it is back, and has caught up.
  if (kind === 'member' && first.kind === kind) return change.type === 'follows' && stated?.type === 'caughtUp';
  return kind !== first.kind || (['majority', 'leader', 'client'].includes(kind) && activity?.type !== stated?.type);
}

/** The changes since the latest action that still hold, the newest first. A command without a result to show is passed over. */
function recentSubjects(changes: readonly Change[], situation: Situation) {
  const recent: Subject[] = [];
  const horizon = RECENT * situation.frame.timing.electionTimeout;
  let action: Change | undefined;
  let hasEffect = false;
  for (const change of changes.toReversed()) {
    if (action !== undefined && change.at <= action.at - ONE_ACTION) {
      if (recent.length > 0 || kindOf(action) === 'action') break;
      action = undefined;
    }
    if (change.type === 'action') action = change;
    const kind = kindOf(change);
    const isLasting = kind === 'lostData' || change.type === 'majorityLost' || change.type === 'waits';
    // An expiry may have undone an earlier write.
    const isUndone = change.type === 'result' && recent.some((each) => each.change?.type === 'leaseExpired');
    const isOld = isUndone || change.at < (recent[0]?.change?.at ?? 0) - horizon;
    const finding = isOld && !isLasting ? undefined : explainChange(change, situation);
    // A triggered election is about the leadership. Any other fault is news only until it has changed something.
    if (finding !== undefined && CAMPAIGNS.test(finding.activity?.type ?? '')) recent.push({ kind: 'leader', finding, change });
    else if (finding !== undefined && !(kind === 'action' && (recent.length > 0 || (hasEffect && situation.leader === undefined))))
      recent.push({ kind, finding, change });
    hasEffect ||= change.type !== 'action';
  }
  // A distant member catches up all the time, which is no news in an undisturbed cluster.
  const news = action === undefined ? recent.filter(({ change }) => change?.type !== 'caughtUp') : recent;
  return { recent: news, isAfterCommand: action !== undefined && kindOf(action) === 'result' };
}

/** A lost majority, an alarm or a lost committed write stays in the headline while it holds; the write, until the next one. */
function standingSubject(changes: readonly Change[], situation: Situation): Subject | undefined {
  const { frame } = situation;
  const hasWrittenSince = (time: number) =>
    frame.callIndex.commands.some(
      ({ result }) => result.begunAt > time && result.at <= frame.time && /^(?:put|delete|txn)$/.test(result.type),
    );
  for (const type of ['committedLoss', 'majorityLost', 'alarm'] as const) {
    const change = changes.findLast((each) => each.type === type);
    const isOver =
      change === undefined ||
      (change.type === 'alarm' && change.alarm === undefined) ||
      (type === 'committedLoss' && hasWrittenSince(change.at));
    const finding = isOver ? undefined : explainChange(change, situation);
    if (finding !== undefined && change !== undefined) return { kind: kindOf(change), finding, change };
  }
  return undefined;
}

/** That nothing has changed is an answer too: for the data after an election, and for leases without a majority. */
function unchangedBy(activity: Finding['activity'], { frame, isWithheld }: Situation): Subject | undefined {
  if (isWithheld) return undefined;
  if (activity?.type === 'elected' && activity.from === undefined && frame.lastPutKey !== undefined && keepsWrites(frame))
    return { kind: 'member', finding: { activity: { type: 'writesKept' } } };
  const isStopped = activity?.type === 'majorityLost' && areLeasesStopped(frame);
  return isStopped ? { kind: 'member', finding: { activity: { type: 'leasesStopped' } } } : undefined;
}

/** The change that has taken away the member of a command that waits or has failed, however long ago. */
function absenceBehind(activity: Finding['activity'], changes: readonly Change[], situation: Situation): Subject | undefined {
  const { calls, clusterFacts } = situation.frame;
  const failure = activity?.type === 'result' && activity.result.type === 'failed' ? activity.result : undefined;
  const member = (activity?.type === 'command' ? calls.find(({ id }) => id === activity.call) : failure)?.member ?? 0;
  const change = changes.findLast((each) => each.type === clusterFacts.members[member - 1]?.presence);
  const finding = change && explainChange(change, situation);
  return change && finding && { kind: 'member', finding, change };
}

/** Without news, the large line says who leads, unless logs are being repaired. The page's own example has only a small line. */
function explainSteadyState(situation: Situation, exampleCalls = 0): Finding | undefined {
  const { frame, leader } = situation;
  const example = frame.calls.findLast(({ id, state }) => id <= exampleCalls && state === 'open');
  if (example !== undefined) return { why: explainCommand(example.id, situation)?.why };
  return leader && (explainLogConflict(frame, leader) ?? explainLag(frame, leader));
}

/** For a change without a reason of its own. It does not repeat a fault that the large line names. */
function defaultReason({ frame, leader, leadership }: Situation, finding: Finding | undefined): Rationale {
  if (leader === undefined) return leadership.why;
  const why =
    (explainTransfer(frame, leader) ?? explainLogConflict(frame, leader) ?? explainLag(frame, leader))?.why ??
    explainFirstEntry(frame, leader) ??
    explainTolerance(frame, leader);
  const stated = finding?.activity?.type === 'fault' ? finding.activity.fault : undefined;
  return why.type === 'faults' && why.faults.every(({ is }) => is === stated?.is) ? { type: 'none' } : why;
}
