/** Stands in for a view whose query has not returned yet, or has found nothing. */
import { useMessages } from '../../../../core/appContext.tsx';
import styles from '../InspectorPanel.module.css';
import { useInspectorTexts } from '../useInspectorTexts.ts';

export function Pending({ isMissing }: { readonly isMissing: boolean }) {
  const { panels } = useMessages();
  const texts = useInspectorTexts();
  return <p className={styles.aside}>{isMissing ? texts.missing : panels.asking}</p>;
}
