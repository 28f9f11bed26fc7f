/** Finds the next or previous step in a run's event log, with its members' decisions and the subject of its caption. */
import { type EventKind, type EventLog, type EventOf, SECOND, type SimTime } from '../../sim/index.ts';
import type { Decision, RuleUse } from '../rules/decision.ts';
import { withApplies } from '../rules/findDecisions.ts';
import { importanceOf, mainUse } from '../rules/importance.ts';
import type { AnyRule } from '../rules/ruleTable.ts';
import { reasonOf } from '../why/eventReasons.ts';
import type { EventReason } from '../why/reasons.ts';
import { isNotable, type StepItem, stepContents } from './stepContents.ts';

export interface PlaybackStep {
  readonly at: SimTime;
  /** At most one for each member, the most instructive first. */
  readonly decisions: readonly Decision[];
  readonly subject: StepSubject;
  /** The step before, so that the caption can differ from that one's. Undefined: there is none within `MAX_STEP_LENGTH`. */
  readonly previous: { readonly at: SimTime; readonly subject: StepSubject } | undefined;
}

/** The subject of a step's caption: the equal decisions of `members`, in ascending order, or another event. */
export type StepSubject =
  | {
      readonly type: 'decision';
      readonly members: readonly number[];
      readonly use: RuleUse;
      readonly received: Receipt | undefined;
    }
  /** `endedCall`: the call whose client gets its result. */
  | { readonly type: 'event'; readonly reason: EventReason; readonly endedCall?: number };

interface Receipt {
  readonly from: number;
  readonly message: EventOf<'receive'>['message']['type'];
}

/** How far the step before is sought. */
const MAX_STEP_LENGTH = 10 * SECOND;
/** The log is scanned in parts of this length, because the nearest step is usually in the first. */
const SCAN_LENGTH = SECOND;

/** The rules by which several members can decide alike at a broadcast. Their sentences have a plural. */
const SHARED_RULES: readonly AnyRule[] = [
  'persist',
  'voteTerm',
  'voteOnce',
  'voteUpToDate',
  'leaderKnown',
  'higherTerm',
  'appendTerm',
  'appendPrev',
  'appendConflict',
  'appendNew',
  'appendCommit',
  'separateHeartbeats',
];

/** In the order in which they become a step's subject; `decision` stands for any event with one. */
const SUBJECT_ORDER: readonly (EventKind | 'decision')[] = ['stop', 'boot', 'decision', 'action', 'response', 'end'];

type Contents = readonly [at: SimTime, items: readonly StepItem[]];

/** The first step after `after`, from the events before `until`. If it is not before `until`, it is still incomplete. */
export function nextStep(log: EventLog, after: SimTime, until: SimTime): PlaybackStep | undefined {
  for (let from = after + 1; ; from += SCAN_LENGTH) {
    const to = Math.min(from + SCAN_LENGTH, until);
    const [first] = [...stepContents(log, from, to)].sort(([a], [b]) => a - b);
    if (first !== undefined && (first[0] < to || to === until)) return stepOf(log, first);
    if (to === until) return undefined;
  }
}

/** The last step before `before`, but not before `since`. It skips the heartbeats of an idle cluster. */
export function previousStep(log: EventLog, before: SimTime, since: SimTime): PlaybackStep | undefined {
  const contents = contentsBefore(log, before, since, ({ isIdle }) => !isIdle);
  return contents && stepOf(log, contents);
}

function contentsBefore(
  log: EventLog,
  before: SimTime,
  since: SimTime,
  matches: (item: StepItem) => boolean,
): Contents | undefined {
  for (let to = before; to > Math.max(0, since); to -= SCAN_LENGTH) {
    const steps = [...stepContents(log, Math.max(since, to - SCAN_LENGTH), to)].filter(
      ([at, items]) => at < to && items.some(matches),
    );
    if (steps.length > 0) return steps.sort(([a], [b]) => b - a)[0];
  }
  return undefined;
}

function stepOf(log: EventLog, [at, items]: Contents): PlaybackStep {
  const before = contentsBefore(log, at, at - MAX_STEP_LENGTH, () => true);
  return {
    at,
    decisions: decidersOf(items).map(({ decision }) => withApplies(log, decision)),
    subject: subjectOf(log, items),
    previous: before && { at: before[0], subject: subjectOf(log, before[1]) },
  };
}

interface Decider {
  readonly decision: Decision;
  readonly use: RuleUse;
  readonly received: Receipt | undefined;
  /** Equal for equal decisions. */
  readonly key: string;
}

/** Each member's most important decision: the most important first, and among those the one that most members share. */
function decidersOf(items: readonly StepItem[]): Decider[] {
  const all = items.flatMap(({ event, decision }) => {
    if (decision === undefined) return [];
    const use = mainUse({ ...decision, uses: decision.uses.filter((each) => isNotable(each, decision)) }) ?? mainUse(decision);
    if (use === undefined) return [];
    const received = event.kind === 'receive' ? { from: event.from, message: event.message.type } : undefined;
    const isShared = SHARED_RULES.includes(use.rule) && !(use.rule === 'voteOnce' && use.votedFor === decision.member);
    return [{ decision, use, received, key: JSON.stringify([use, received, isShared ? 0 : decision.member]) }];
  });
  const shares = ({ key }: Decider) => all.filter((other) => other.key === key).length;
  return all
    .toSorted(
      (a, b) =>
        importanceOf(b.decision) - importanceOf(a.decision) || shares(b) - shares(a) || a.decision.member - b.decision.member,
    )
    .filter(({ decision }, i, sorted) => sorted.findIndex((other) => other.decision.member === decision.member) === i);
}

function subjectOf(log: EventLog, items: readonly StepItem[]): StepSubject {
  const rank = ({ event, decision }: StepItem) =>
    SUBJECT_ORDER.indexOf(decision === undefined || event.kind === 'boot' ? event.kind : 'decision');
  const main = items.reduce((best, item) => (rank(item) < rank(best) ? item : best));
  const deciders = decidersOf(items);
  const [first] = deciders;
  if (main.event.kind === 'end') return { type: 'event', reason: reasonOf(log, main.event), endedCall: main.event.call };
  if (first === undefined || SUBJECT_ORDER[rank(main)] !== 'decision') return { type: 'event', reason: reasonOf(log, main.event) };
  const members = deciders.filter(({ key }) => key === first.key).map(({ decision }) => decision.member);
  return { type: 'decision', members, use: first.use, received: first.received };
}
