/**
 * Above a comparison of settings: the first action whose outcome differs, and how the actions were adapted to the other cluster.
 */
import { memberName } from '../../../base/index.ts';
import { formatAction } from '../../../i18n/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import type { SameActions } from '../../core/stores/branches.ts';
import styles from './CompareDialog.module.css';
import type { Comparison } from './useComparison.ts';

interface OutcomeSummaryProps {
  readonly comparison: Comparison;
  readonly adjustments: SameActions;
  /** The titles of the two sides, which name their settings. */
  readonly titles: readonly string[];
}

export function OutcomeSummary({ comparison: { outcomes, playback }, adjustments, titles }: OutcomeSummaryProps) {
  const allMessages = useMessages();
  const messages = allMessages.compare;
  if (outcomes === undefined) return undefined;
  const { difference, firstLeaders } = outcomes;
  const notes = [
    difference !== undefined && !['result', 'requestTime', 'electionTime'].includes(difference.field) && messages.untilNextAction,
    !firstLeaders.includes(0) && firstLeaders[0] !== firstLeaders[1] && messages.otherLeader(firstLeaders.map(memberName)),
    adjustments.skipped > 0 && messages.skipped(adjustments.skipped),
    adjustments.redirected > 0 && messages.redirected(adjustments.redirected, memberName(1)),
    adjustments.extended > 0 && messages.extended,
    playback.runs[0].journal().some(({ action }) => 'id' in action) && messages.singleMessage,
  ].filter((note) => note !== false);
  return (
    <div className={styles.summary} data-outcome={difference?.field ?? 'same'}>
      {difference === undefined ? (
        <p>{messages.sameOutcomes}</p>
      ) : (
        <p>
          <b>{messages.differsAfter(formatAction(allMessages, difference.outcomes[0].description).label[0] ?? '')}</b>{' '}
          {difference.outcomes
            .map((outcome, i) => messages.side(titles[i] ?? '', messages.outcome[difference.field](outcome)))
            .join(' ')}
        </p>
      )}
      {notes.length > 0 && <p className={styles.notes}>{notes.join(' ')}</p>}
    </div>
  );
}
