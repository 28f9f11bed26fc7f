/** The text of a view whose query has not returned. A failed run answers no queries, so it then says why. */
import { ChunkError } from '../../../components/ChunkError.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import { useRunState } from '../../../core/hooks.ts';
import styles from './List.module.css';

export function QueryPending() {
  const { chrome, panels } = useMessages();
  const hasFailed = useRunState((state) => state.phase === 'failed');
  const isPartMissing = useRunState((state) => state.isPartMissing);
  if (isPartMissing) return <ChunkError />;
  return hasFailed ? chrome.runFailed : panels.loading;
}

/** The same as a panel's only paragraph. */
export function PanelPending() {
  return (
    <p className={styles.secondary}>
      <QueryPending />
    </p>
  );
}
