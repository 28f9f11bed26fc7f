/** Puts a step into the headline's two lines. */
import { deepEqual, memberName } from '../base/index.ts';
import { brokenUse, type PlaybackStep, type StepDecision, type StepSubject, type StepUse } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { termsFor } from './en/simpleTerms.ts';
import type { Members, NamedEntry, StepLines, StepWording } from './en/stepWording.ts';
import { formatAction, simplifyAction } from './formatAction.ts';
import type { HeadlineTexts } from './formatHeadline.ts';
import { explainUse } from './formatRule.ts';
import { formatWhy } from './formatWhy.ts';

/** The large line names at most this many members. */
const MAX_NAMES = 4;

export interface StepStyle {
  /** Formats a virtual time, ending with its milliseconds. */
  clock(time: number): string;
  /** The lines for a call's result, if it has one. */
  resultOf?(call: number): HeadlineTexts | undefined;
  entryOf?(term: number, index: number): NamedEntry | undefined;
  /** The words that the list of changes has for the fault at this time. They name its links. */
  faultAt?(time: number): string | undefined;
  /** The state that a fault has led to. It is the small line of that fault's step. */
  readonly consequence?: string | undefined;
  /** Use only the terms of Raft that the introduction teaches. */
  readonly isSimple?: boolean;
  /** Do not say whether a decision was right. */
  readonly isNeutral?: boolean;
}

/** A step that repeats the one before, such as another timeout of an isolated member, has its time in the small line. */
export function formatStep(messages: Messages, { at, subject, decided, previous }: PlaybackStep, style: StepStyle): HeadlineTexts {
  const [statement, reason = ''] = linesOf(messages, subject, style, decided);
  if (previous === undefined || linesOf(messages, previous.subject, style, decided)[0] !== statement) return { statement, reason };
  const { clock } = style;
  const microseconds = clock(at) === clock(previous.at) ? `${at % 1_000}`.padStart(3, '0') : '';
  return { statement, reason: messages.why.asOf(clock(at) + microseconds, reason || statement) };
}

function linesOf(messages: Messages, subject: StepSubject, style: StepStyle, decided: readonly StepDecision[]): StepLines {
  return subject.type === 'decision'
    ? decisionLines(messages, subject.alike, style, decided)
    : eventLines(messages, subject, style);
}

/** A line about the refusals alone would suggest that the candidate loses. */
function mixedVotesOf(messages: Messages, refusals: readonly StepDecision[], decided: readonly StepDecision[]): string | undefined {
  const refusal = refusals[0]?.use;
  if (refusal?.rule !== 'voteUpToDate' || refusal.isGranted) return undefined;
  const { candidate, isPreVote } = refusal;
  const grants = decided.filter(
    ({ use }) => use.rule === 'voteUpToDate' && use.isGranted && use.candidate === candidate && use.isPreVote === isPreVote,
  );
  if (grants.length === 0) return undefined;
  return messages.steps.mixedVotes(subjectOf(messages, grants), subjectOf(messages, refusals), memberName(candidate), isPreVote);
}

function decisionLines(
  messages: Messages,
  alike: readonly [StepDecision, ...StepDecision[]],
  style: StepStyle,
  decided: readonly StepDecision[],
): StepLines {
  const { steps } = messages;
  const [decision] = alike;
  const { use, member } = decision;
  const same = alike.filter((other) => deepEqual(other.use, use));
  const wording: StepWording = {
    decision,
    all: subjectOf(messages, alike),
    same: membersOf(messages, same),
    from: memberName(decision.from),
    words: termsFor(style.isSimple === true),
    isNeutral: style.isNeutral === true,
    entryOf: (term, index) => style.entryOf?.(term, index),
  };
  // Each rule's function takes that rule's use, which the type checker cannot correlate.
  const lines = steps.uses[use.rule] as (use: StepUse, wording: StepWording) => StepLines;
  const act = steps.acts[use.rule] as ((use: StepUse, wording: StepWording) => string) | undefined;
  const [large, small] = lines(use, wording);
  const broken = style.isNeutral ? undefined : brokenUse(decision);
  // The usual reason would be false for a wrong decision, and its absence would give that decision away.
  if (broken !== undefined || (style.isNeutral && act !== undefined))
    return [act?.(use, wording) ?? large, explainUse(messages, member, broken ?? use).full];
  return [mixedVotesOf(messages, alike, decided) ?? large, small ?? (style.isSimple ? '' : explainUse(messages, member, use).full)];
}

function subjectOf(messages: Messages, decisions: readonly StepDecision[]): Members {
  if (decisions.length <= MAX_NAMES) return membersOf(messages, decisions);
  return { names: messages.steps.manyMembers(decisions.length), isPlural: true };
}

function membersOf({ rules }: Messages, decisions: readonly StepDecision[]): Members {
  return { names: rules.members(decisions.map(({ member }) => memberName(member))), isPlural: decisions.length > 1 };
}

function eventLines(messages: Messages, subject: StepSubject & { readonly type: 'event' }, style: StepStyle): StepLines {
  const { steps, headline } = messages;
  const { reason, call, ignored } = subject;
  if (ignored !== undefined) {
    const hasRule = reason.type === 'received' && !style.isSimple;
    const rule = hasRule && reason.use !== undefined ? explainUse(messages, reason.to, reason.use).full : '';
    return [messages.messageOutcomes.sentence(ignored, { isSimple: style.isSimple, isPresent: true }), rule];
  }
  const result = call === undefined ? undefined : style.resultOf?.(call);
  if (result !== undefined) return [result.statement, result.reason];
  const client = messages.clientName(subject.client, 'start');
  const why = formatWhy(messages, style.clock);
  switch (reason.type) {
    case 'action': {
      if (reason.action.is === 'call') return [steps.call(client, reason.action.text)];
      const fault =
        style.faultAt?.(reason.occurredAt) ?? formatAction(messages, simplifyAction(reason.action, style.isSimple)).done;
      return [headline.sentence(fault), style.consequence ?? ''];
    }
    case 'boot':
      return steps.boot(memberName(reason.member), reason.term, reason.lastIndex);
    case 'watchEvent':
      return [steps.watchEvent(client, reason.key, reason.isDelete), why.detail(reason)];
    case 'response':
      return [steps.response(client, memberName(reason.member))];
    default:
      if (reason.type === 'stop' && reason.how === 'crash') return steps.crash(memberName(reason.member));
      return [why.summary(reason), why.detail(reason)];
  }
}
