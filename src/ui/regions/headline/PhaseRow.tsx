/** The row that shows where an operation stands. Each phase that has happened is a button that pauses there. */
import { isPhaseDone, type PhaseRowData, type RowPhase } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { columnCount } from '../../core/format/textWidth.ts';
import { useRun, useRunState } from '../../core/hooks.ts';
import { useGoToPhase } from '../../core/playhead/usePhaseVisit.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { QuorumDots } from '../log/icons.tsx';
import styles from './PhaseRow.module.css';

interface PhaseRowProps {
  readonly row: PhaseRowData;
  readonly className: string | undefined;
}

const MARKS = { stuck: '!', abandoned: '?', failed: '✕' } as const;

/** A longer subject takes the room of Back to live; columns. */
const MAX_SHORT_SUBJECT = 14;

/** These wait for a majority, and show its count. */
const COUNTED_PHASES: readonly RowPhase['phase'][] = ['replicating', 'preVote', 'vote'];

export function PhaseRow({ row, className }: PhaseRowProps) {
  const { phases: texts, chrome } = useMessages();
  const run = useRun();
  const goToPhase = useGoToPhase();
  const atLive = useRunState((state) => state.atLive);
  const isSimple = !useDrawn().card;
  const { status, phases } = row;
  const subject = row.type === 'request' ? row.subject : texts[row.type](row.subject);
  const current = status === 'done' ? phases.length : phases.findIndex(({ phase }) => phase === row.current);
  const mark = status === 'stuck' || status === 'abandoned' || status === 'failed' ? status : undefined;
  return (
    <nav
      className={`${styles.row} ${className}`}
      aria-label={texts.title(subject)}
      data-phases={status}
      data-operation={row.type}
      data-has-long-subject={columnCount(subject) > MAX_SHORT_SUBJECT || undefined}
    >
      <b className={styles.subject} translate={row.type === 'request' ? 'no' : undefined}>
        {subject}
      </b>
      {phases.map((each, i) => (
        <button
          key={each.phase}
          type="button"
          className={styles.step}
          data-phase={each.phase}
          data-passed={isPhaseDone(row, i) || undefined}
          data-last={i === phases.length - 1 || undefined}
          data-awaits-counts={(each.counts === undefined && COUNTED_PHASES.includes(each.phase)) || undefined}
          aria-current={i === current ? 'step' : undefined}
          aria-disabled={each.from === undefined}
          tabIndex={each.from === undefined ? -1 : 0}
          onClick={() => each.from !== undefined && void goToPhase(row.id, each)}
        >
          <span className={styles.label}>
            {i === current && mark ? (
              <span className={styles.mark} role="img" aria-label={texts.marks[mark]}>
                {MARKS[mark]}
              </span>
            ) : (
              <span className={styles.dot} />
            )}
            <span className={styles.word}>
              {isSimple && each.phase === 'preVote' ? texts.simplePreVote : texts.names[each.name ?? each.phase]}
            </span>
            {each.counts && COUNTED_PHASES.includes(each.phase) && (
              <span className={styles.counts}>
                {each.counts.map(({ have, needed }, half) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: the halves of a configuration have a fixed order
                  <QuorumDots key={half} have={have} needed={needed} term={0} label={texts.tally.dots(have, needed)} />
                ))}
              </span>
            )}
          </span>
        </button>
      ))}
      <button type="button" className={styles.back} data-control data-hidden={atLive} onClick={() => run.backToLive()}>
        {chrome.backToLive}
      </button>
    </nav>
  );
}
