/** Finds the next or previous step in a run's event log, with its members' decisions and the subject of its words. */
import { type EventKind, type EventLog, SECOND, type SimTime } from '../../sim/index.ts';
import { brokenUse } from '../rules/brokenUse.ts';
import type { Decision } from '../rules/decision.ts';
import { decisionOf, lastOfEachRule } from '../rules/decisionOf.ts';
import { withApplies } from '../rules/findDecisions.ts';
import { IMPORTANCE, importanceOfUse } from '../rules/importance.ts';
import { causeOf, reasonOf } from '../why/eventReasons.ts';
import type { PlaybackStep, StepDecision, StepSubject } from './step.ts';
import { type StepItem, stepContents } from './stepContents.ts';
import { likenessOf, type StepUse } from './stepUse.ts';

/** How far the step before is sought. */
const MAX_STEP_LENGTH = 10 * SECOND;
/** The log is scanned in parts of this length, because the nearest step is usually in the first. */
const SCAN_LENGTH = SECOND;

/** In the order in which they become a step's subject; `decision` stands for any event with one. */
const SUBJECT_ORDER: readonly (EventKind | 'decision')[] = [
  'stop',
  'boot',
  'decision',
  'action',
  'end',
  'failure',
  'delivery',
  'receive',
];

export type StepContents = readonly [at: SimTime, items: readonly StepItem[]];

/** The first step after `after`, from the events before `until`. If it is not before `until`, it is still incomplete. */
export function nextStep(log: EventLog, after: SimTime, until: SimTime): PlaybackStep | undefined {
  for (let from = after + 1; ; from += SCAN_LENGTH) {
    const to = Math.min(from + SCAN_LENGTH, until);
    const [first] = stepContents(log, from, to);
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
): StepContents | undefined {
  for (let to = before; to > Math.max(0, since); to -= SCAN_LENGTH) {
    const steps = [...stepContents(log, Math.max(since, to - SCAN_LENGTH), to)];
    const last = steps.findLast(([at, items]) => at < to && items.some(matches));
    if (last !== undefined) return last;
  }
  return undefined;
}

/** @param isWanted the subject is chosen among these items */
export function stepOf(log: EventLog, [at, items]: StepContents, isWanted: (item: StepItem) => boolean = () => true): PlaybackStep {
  const before = contentsBefore(log, at, at - MAX_STEP_LENGTH, () => true);
  const subject = subjectOf(log, items.filter(isWanted));
  const decided = byInstructiveness(items);
  const inOrder = subject.type === 'decision' ? [...subject.alike, ...decided] : decided;
  const ignoring = items.flatMap(({ event, ignored }) => (ignored && decisionOf(event, log)) ?? []);
  return {
    at,
    subject,
    decided,
    decisions: withFsyncs(log, [...inOrder, ...ignoring], Math.max(at - SCAN_LENGTH, before?.[0] ?? 0), at),
    previous: before && { at: before[0], subject: subjectOf(log, before[1]) },
  };
}

function keyOf(decision: StepDecision): string {
  const { use, from } = decision;
  return JSON.stringify([use.rule, likenessOf(use, decision, from), brokenUse(decision)?.rule]);
}

/**
 * A rejection comes first, because the steps after it follow from it. An entry of another term shows more of the consistency check
 * than a missing one.
 */
function instructivenessOf(use: StepUse): number {
  if (use.rule === 'persist') return IMPORTANCE.accompanying;
  if (use.rule === 'checkQuorum' && use.step === 'voteIgnored') return IMPORTANCE.rejection;
  if (use.rule !== 'appendPrev' || use.isAccepted) return importanceOfUse(use);
  return IMPORTANCE.deletion + (use.ownTerm === undefined ? 1 : 2);
}

/** The most important first, and among those the one that most members share. */
function byInstructiveness(items: readonly StepItem[]): StepDecision[] {
  const all = items.flatMap(({ decision }) => (decision === undefined ? [] : { decision, key: keyOf(decision) }));
  const ranked = all.map(({ decision, key }) => ({
    decision,
    importance: instructivenessOf(decision.use),
    shares: all.filter((other) => other.key === key).length,
  }));
  ranked.sort((a, b) => b.importance - a.importance || b.shares - a.shares || a.decision.member - b.decision.member);
  return ranked.map(({ decision }) => decision);
}

function firstOfEachMember<Each extends Decision>(decisions: readonly Each[]): Each[] {
  return decisions.filter((decision, i) => i === decisions.findIndex(({ member }) => member === decision.member));
}

/** Each member's first decision. An ordinary fsync is no step of its own, so the Rules panel shows it at the next one. */
function withFsyncs(log: EventLog, decisions: readonly Decision[], after: SimTime, at: SimTime): Decision[] {
  const fsyncs = [...log.between(after + 1, at + 1)].filter(({ kind }) => kind === 'fsync');
  const saves = firstOfEachMember(fsyncs.flatMap((event) => decisionOf(event, log) ?? []).reverse());
  const all = firstOfEachMember([...decisions, ...saves.toSorted((a, b) => a.member - b.member)]);
  return all.map(({ member, at: decidedAt, ref, uses }) => {
    const saved = saves.find((each) => each.member === member)?.uses.filter(({ rule }) => rule === 'persist') ?? [];
    const earlier = saved.filter((use) => !uses.includes(use));
    return withApplies(log, { member, at: decidedAt, ref, uses: lastOfEachRule([...earlier, ...uses]) });
  });
}

function subjectOf(log: EventLog, items: readonly StepItem[]): StepSubject {
  const rank = ({ event, decision }: StepItem) => SUBJECT_ORDER.indexOf(decision === undefined ? event.kind : 'decision');
  const main = items.reduce((best, item) => (rank(item) < rank(best) ? item : best));
  const [first, ...others] = byInstructiveness(items);
  if (first === undefined || main.decision === undefined) return eventSubject(log, main);
  const key = keyOf(first);
  const alike = others.filter((other) => other.member !== first.member && keyOf(other) === key);
  return { type: 'decision', alike: [first, ...firstOfEachMember(alike)] };
}

function eventSubject(log: EventLog, { event, ignored }: StepItem): StepSubject {
  const { id, at } = event;
  // The response says what a stream message contains.
  const described = (event.kind === 'delivery' && causeOf(log, event)) || event;
  const reason = reasonOf(log, described);
  const isResult = event.kind === 'end' || (event.kind === 'delivery' && reason.type !== 'watchEvent');
  const caller = event.kind === 'action' ? event.action : event;
  return {
    type: 'event',
    ref: { id, at },
    reason,
    client: 'client' in caller ? caller.client : 0,
    ...(isResult && { call: event.call }),
    ...(ignored && { ignored }),
  };
}
