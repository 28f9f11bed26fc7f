/** Formats the facts of `view/why` as questions and sentences. */
import { memberName } from '../base/index.ts';
import type { Citation, EventRow, OptionEffect, Reason, WhyQuestion, WhyStatement } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import type { why } from './en/why.ts';
import type { Sentences, Wording } from './en/whyWording.ts';
import { formatAction } from './formatAction.ts';
import { formatRemedies } from './formatDiagnosis.ts';
import { type EvidenceTable, formatEvidenceTable, type TableEvidence } from './formatEvidence.ts';
import { formatNetworkEffect } from './formatNetwork.ts';
import { type CitationText, explainUse, formatCitation } from './formatRule.ts';

export interface WhyTexts {
  readonly labels: (typeof why)['labels'];
  name(member: number): string;
  question(question: WhyQuestion): string;
  /** The start of "Why did n3 win term 2 and not …", which a member's name completes. */
  whyNot(winner: number, term: number): string;
  /** One sentence, for a step of a chain. */
  summary(reason: Reason): string;
  /** The sentence that follows the summary; '' if there is none. */
  detail(reason: Reason): string;
  /** One or two sentences. */
  explanation(statement: WhyStatement): string;
  /** The two sentences of one statement, or the first sentence of each of two. */
  answer(summary: readonly WhyStatement[]): string;
  event(row: EventRow): string;
  table(evidence: TableEvidence): EvidenceTable;
  rule(citation: Citation): CitationText;
  /** A paragraph for each option that has an effect: its rule, and what Figure 2 has instead. */
  optionEffects(effects: readonly OptionEffect[]): string[];
}

const EFFECTS_BY_OPTION = [
  ['checkQuorum', ['stepsDown', 'requestIgnored']],
  ['preVote', ['termKept']],
] as const;

/** @param clock formats a virtual time */
export function formatWhy(messages: Messages, clock: (time: number) => string): WhyTexts {
  const texts = messages.why;
  const name = (member: number) => (member === 0 ? texts.unknownMember : memberName(member));
  const wording: Wording = {
    name,
    clock,
    action: (action) => formatAction(messages, action, name).done,
    advice: (remedies) => formatRemedies(messages, remedies),
    decision: (member, use) => (use === undefined ? '' : explainUse(messages, member, use, name).full),
  };
  const sentencesOf = (reason: Reason): Sentences => {
    // The table has a function for each type, which the type checker cannot correlate with the reason's own type.
    const toSentences = texts.reasons[reason.type] as (reason: Reason, wording: Wording) => Sentences;
    return toSentences(reason, wording);
  };
  function dated(sentences: readonly (string | undefined)[], asOf: number | undefined): string {
    const text = sentences.filter(Boolean).join(texts.sentenceSeparator);
    return asOf === undefined ? text : texts.asOf(clock(asOf), text);
  }
  return {
    labels: texts.labels,
    name,
    question: (question) => texts.question(question, wording),
    whyNot: (winner, term) => texts.whyNot(name(winner), term),
    summary: (reason) => sentencesOf(reason)[0],
    detail: (reason) => sentencesOf(reason)[1] ?? '',
    explanation: ({ reason, asOf }) => dated(sentencesOf(reason), asOf),
    answer(summary) {
      const sentences = summary.flatMap(({ reason }) => sentencesOf(reason).slice(0, summary.length === 1 ? 2 : 1));
      return dated(sentences, summary[0]?.asOf);
    },
    event({ reason, network }) {
      if (reason.type !== 'action') return sentencesOf(reason)[0];
      if (reason.action.is === 'call') return reason.action.text;
      return network ? formatNetworkEffect(messages, network, true) : wording.action(reason.action);
    },
    table: (evidence) => formatEvidenceTable(messages, evidence, name),
    rule: (citation) => formatCitation(messages, citation),
    optionEffects(effects) {
      const rules = messages.rules;
      const contrast = (type: OptionEffect['type']): string[] => {
        const members = new Set(effects.filter((effect) => effect.type === type).map(({ member }) => name(member)));
        return members.size === 0 ? [] : [texts.inFigure2[type](rules.members([...members]))];
      };
      return EFFECTS_BY_OPTION.flatMap(([option, types]) => {
        const contrasts = types.flatMap(contrast);
        return contrasts.length === 0 ? [] : [texts.option(...rules.table[option]), ...contrasts].join(texts.sentenceSeparator);
      });
    },
  };
}
