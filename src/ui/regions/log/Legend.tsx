/** The two-line legend of colours, shapes and cell fills. Drawn in the text colour, so that it suggests no particular term. */
import { useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import styles from './Legend.module.css';

const FILLS = ['memory', 'disk', 'committed'] as const;

export function Legend() {
  const { legend } = useMessages().log;
  const isPhone = useArrangement((shown) => shown.isPhone);
  return (
    <section className={styles.legend} aria-label={legend.region} data-region="legend" data-phone={isPhone || undefined}>
      <p className={styles.line}>
        <span>{legend.colour}</span>
        <span>{legend.shape}</span>
        <span className={styles.red}>{legend.red}</span>
      </p>
      <p className={styles.line} data-fills>
        <span>{legend.fill}</span>
        {FILLS.map((fill) => (
          <span key={fill} className={styles.fill}>
            <i className={styles.swatch} data-fill={fill} />
            {legend[fill]}
          </span>
        ))}
      </p>
    </section>
  );
}
