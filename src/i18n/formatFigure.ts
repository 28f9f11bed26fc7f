/** Formats the verdicts about a figure of logs, and the errors in its text. */
import { truncate, unreachable } from '../base/index.ts';
import type { Ballot, BrokenRule, Figure, FigureError, FigureVerdict, TermStep } from '../figures/index.ts';
import type { Messages } from './en/messages.ts';

/** A member's name by its number, from 1. */
type NameOf = (member: number) => string;

const MAX_QUOTED_LENGTH = 40;

/** Whether the logs can occur, and in a cluster of what size. */
export function describeVerdict(messages: Messages, figure: Figure, verdict: FigureVerdict): string {
  return messages.figures.sentences([describeReason(messages, verdict), describeClusterSize(messages, figure)]);
}

export function describeClusterSize(messages: Messages, { logs, unknown = [] }: Figure): string {
  return messages.figures.clusterSize(logs.length, unknown.filter((isUnknown) => isUnknown).length);
}

/** A verdict's caveats about the number of members and the unknown logs, if any. */
export function describeVerdictLimits(messages: Messages, verdict: FigureVerdict): string | undefined {
  const texts = messages.figures;
  if (verdict.possible === false) return ['noMajority', 'noHistory'].includes(verdict.rule.type) ? texts.moreMembers : undefined;
  if (verdict.possible === undefined || verdict.safety !== undefined) return undefined;
  return texts.sentences([...(verdict.history.length > 0 ? [texts.exampleLogs] : []), texts.needsEveryLog]);
}

/** Whether the logs can occur, and if not, why. */
export function describeReason(messages: Messages, verdict: FigureVerdict): string {
  const texts = messages.figures;
  if (verdict.possible === undefined) return texts.undecided;
  if (!verdict.possible) return texts.impossible(describeBrokenRule(messages, verdict.rule));
  return verdict.needsLaterTerm ? texts.possibleLater : texts.possible;
}

export function describeBrokenRule(messages: Messages, rule: BrokenRule): string {
  const texts = messages.figures;
  switch (rule.type) {
    case 'termsDecrease':
    case 'aboveCurrentTerm':
    case 'noHistory':
      return texts[rule.type];
    case 'logMatching':
      return texts.logMatching(rule.index, rule.term);
    case 'termBeginsTwice':
    case 'noMajority':
      return texts[rule.type](rule.term);
    default:
      return unreachable(rule);
  }
}

export function describeStep(messages: Messages, step: TermStep, nameOf: NameOf): string {
  const texts = messages.figures;
  const indexes = [...new Set(step.replicated.map(({ upTo }) => upTo))].sort((a, b) => b - a);
  const receiversOf = (index: number) => step.replicated.filter(({ upTo }) => upTo === index).map(({ member }) => nameOf(member));
  return texts.sentences([
    texts.elected(
      step.term,
      nameOf(step.leader),
      step.voters.map((voter) => nameOf(voter)),
    ),
    ...(step.appended > 0 ? [texts.appended(step.appended)] : []),
    ...indexes.map((index) => texts.replicated(receiversOf(index), index)),
  ]);
}

export function describeBallot(messages: Messages, ballot: Ballot, nameOf: NameOf): string {
  return messages.figures.ballots[ballot.reason](nameOf(ballot.voter));
}

export function describeFigureError(messages: Messages, { code, row, text = '' }: FigureError): string {
  const texts = messages.figures;
  return texts.inRow(row, texts.errors[code](truncate(text, MAX_QUOTED_LENGTH)));
}
