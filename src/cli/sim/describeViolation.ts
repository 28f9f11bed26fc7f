/** Formats an invariant violation for the output of `etcdscope sim`. */
import { ENGLISH, formatViolation } from '../../i18n/index.ts';
import { describeViolation, exactSeconds, type Fact, type Violation } from '../../sim/index.ts';

/** The violation's line, and below it the two facts in the page's words. */
export function violationLines(violation: Violation): readonly string[] {
  return [`  BROKEN ${describeViolation(violation)}`, ...factLines(violation.facts ?? [])];
}

export function factLines(facts: readonly Fact[]): readonly string[] {
  const { fact } = formatViolation(ENGLISH, exactSeconds);
  return facts.map((each) => `    ${exactSeconds(each.time)}: ${fact(each)}`);
}
