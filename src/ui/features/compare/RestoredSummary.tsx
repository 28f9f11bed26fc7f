/** Above a comparison with the rules restored: the violation in the first run, and what happens in its place in the second. */
import { memberName } from '../../../base/index.ts';
import { formatViolation } from '../../../i18n/index.ts';
import { invariantCaveatAt, latestViolation, type Violation } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import styles from './CompareDialog.module.css';
import type { RestoredFact } from './restoredOutcome.ts';
import type { Comparison } from './useComparison.ts';

interface RestoredSummaryProps {
  readonly comparison: Comparison;
  readonly violation: Violation;
}

export function RestoredSummary({ comparison: { playback, restored }, violation }: RestoredSummaryProps) {
  const messages = useMessages();
  const { instead, sentenceSeparator } = messages.invariants;
  const [, safe] = playback.runs;
  const sentences = formatViolation(messages, formatClock);
  const remaining = latestViolation(safe.state().violations, playback.end);
  const holds = invariantCaveatAt(safe.state().exceptions, playback.end) === undefined ? instead.allHold : instead.noViolation;

  function describe(fact: RestoredFact): string {
    switch (fact.type) {
      case 'leader':
        return instead.leader(fact.term, memberName(fact.member));
      case 'committed':
        return fact.entry === undefined
          ? instead.uncommitted(fact.index)
          : instead.committed(fact.index, messages.violations.entry(fact.entry, sentences.wording));
      case 'neverCommitted':
        return instead.neverCommitted(fact.entry.index, fact.entry.term);
      case 'call':
        return instead.call(fact.text, instead.results[fact.status]);
      case 'read':
        return instead.call(fact.text, instead.reads(fact.value === undefined ? undefined : sentences.wording.text(fact.value)));
      case 'leaseAlive':
        return instead.leaseAlive;
    }
  }

  return (
    <div className={`${styles.summary} ${styles.sides}`} data-outcome={remaining === undefined ? 'restored' : 'violated'}>
      <p>
        <b>{instead.without(sentences.title(violation))}</b>
        {violation.facts?.map(sentences.fact).join(sentenceSeparator)}
      </p>
      <p>
        <b>{remaining === undefined ? holds : instead.stillViolated(sentences.title(remaining.violation))}</b>
        {restored.map(describe).join(sentenceSeparator)}
      </p>
    </div>
  );
}
