/** The latest violation as one paragraph. An embed has no invariants panel to say why playback has stopped. */
import { useLatestViolation } from '../../core/useLatestViolation.ts';
import { useViolationTexts } from '../../regions/panels/invariants/useViolationTexts.ts';
import styles from './EmbedPage.module.css';

export function ViolationNotice() {
  const violation = useLatestViolation()?.violation;
  const { title, fact } = useViolationTexts();
  if (violation === undefined) return undefined;
  return (
    <p className={styles.violation} data-violation={violation.rule}>
      <b>{title(violation)}</b> {violation.facts?.map(fact).join(' ')}
    </p>
  );
}
