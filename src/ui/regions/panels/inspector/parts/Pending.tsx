/** The placeholder for a view whose query has not returned yet, or has found nothing. */
import { QueryPending } from '../../shared/QueryPending.tsx';
import { useInspectorTexts } from './useInspectorTexts.ts';
import styles from './views.module.css';

export function Pending({ isMissing }: { readonly isMissing: boolean }) {
  const texts = useInspectorTexts();
  return <p className={styles.note}>{isMissing ? texts.missing : <QueryPending />}</p>;
}
