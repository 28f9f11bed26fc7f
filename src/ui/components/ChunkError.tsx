/** Stands in for content whose chunk failed to load. Inline, so that it fits wherever a loading text does. */
import { useMessages } from '../core/appContext.tsx';
import styles from './ChunkError.module.css';
import controls from './controls.module.css';

export function ChunkError() {
  const { chrome, panels } = useMessages();
  return (
    <span className={styles.error} role="alert">
      {panels.missing}
      <button type="button" className={controls.button} onClick={() => window.location.reload()}>
        {chrome.reload}
      </button>
    </span>
  );
}
