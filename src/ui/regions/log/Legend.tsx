/** The two-line legend of colours and cell fills. Its samples are the log's own cells, in the term of the last committed entry. */
import { committedTerm } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame } from '../../core/hooks.ts';
import styles from './Legend.module.css';
import { CellSample, PLAIN_CELL } from './LogCell.tsx';

const SAMPLES = [
  ['memory', { fill: 'memory' }],
  ['disk', { fill: 'disk' }],
  ['committed', { fill: 'applied' }],
  ['settled', { fill: 'applied', isSettled: true }],
] as const;

export function Legend() {
  const { legend } = useMessages().log;
  const isPhone = useArrangement((shown) => shown.isPhone);
  const term = useFrame((frame) => committedTerm(frame, frame.highestCommitIndex) || 1);
  return (
    <section className={styles.legend} aria-label={legend.region} data-region="legend" data-phone={isPhone || undefined}>
      <p className={styles.line}>
        <span>{legend.colour}</span>
        <span className={styles.red}>{legend.red}</span>
      </p>
      <p className={styles.line} data-fills>
        <span>{legend.fill}</span>
        {SAMPLES.map(([name, look]) => (
          <span key={name} className={styles.fill}>
            <CellSample cell={{ ...PLAIN_CELL, ...look, term }} chars={0} />
            {legend[name]}
          </span>
        ))}
      </p>
    </section>
  );
}
