/** Formats an invariant violation, for the page and the command line. */
import { memberName, replaceControlChars, truncate } from '../base/index.ts';
import { type Fact, type Invariant, isPlaceholderSummary, type Violation } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import type { FactWording } from './en/violations.ts';

const MAX_TEXT_LENGTH = 32;

export interface ViolationTexts {
  title(violation: Violation): string;
  fact(fact: Fact): string;
  /** Why it is bad. */
  consequence(violation: Violation, invariant: Invariant): string;
  readonly wording: FactWording;
}

/** @param clock formats a virtual time */
export function formatViolation(messages: Messages, clock: (time: number) => string): ViolationTexts {
  const { rules, cases, facts, consequences } = messages.violations;
  const risks: Readonly<Record<string, string>> = messages.violations.risks;
  const wording: FactWording = { name: memberName, clock, text: shorten, isInvented: isPlaceholderSummary };
  return {
    title({ rule, facts: cited }) {
      const [first, second] = cited ?? [];
      if (first?.type !== 'response' || second?.type !== 'response' || second.revision === 0) return rules[rule];
      if (rule === 'revisionOrder' && second.revision === first.revision) return cases.sameRevision;
      const isStale = rule === 'linearizability' && second.called >= first.time && second.revision < first.revision;
      return isStale ? cases.stale : rules[rule];
    },
    // The table has a function for each type, which the type checker cannot correlate with the fact's own type.
    fact: (fact) => (facts[fact.type] as (fact: Fact, wording: FactWording) => string)(fact, wording),
    consequence: ({ rule }, invariant) => risks[rule] ?? consequences[invariant],
    wording,
  };
}

function shorten(text: string): string {
  return text === '' ? '""' : truncate(replaceControlChars(text), MAX_TEXT_LENGTH);
}
