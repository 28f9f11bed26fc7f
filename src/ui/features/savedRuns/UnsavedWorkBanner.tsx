/** The banner shown for as long as autosave fails and work is at risk. Its button opens "Saved runs", which exports the work as files. */
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { versionConflict } from '../../persistence/openDatabase.ts';
import styles from './UnsavedWorkBanner.module.css';

export function UnsavedWorkBanner() {
  const messages = useMessages().savedRuns;
  const { overlay } = useApp();
  const conflict = versionConflict();
  return (
    <div className={styles.banner} role="alert">
      <p>{conflict === undefined ? messages.autosaveFailed : messages.versionConflict[conflict]}</p>
      <Button onClick={() => overlay.getState().open('savedRuns')}>{messages.exportRuns}</Button>
    </div>
  );
}
