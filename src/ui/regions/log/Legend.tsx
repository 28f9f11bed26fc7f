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
        <span>
          <b>{legend.colour}</b> {legend.colourIs}
        </span>
        <span>
          <b>{legend.shape}</b> {legend.shapeIs}
        </span>
        <span>
          <b className={styles.red}>{legend.red}</b> {legend.redIs}
        </span>
      </p>
      <p className={styles.line} data-fills>
        <b>{legend.fill}</b>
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
