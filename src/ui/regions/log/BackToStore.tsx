/** The way back from an entry to the bar in the Store from which it was selected. */
import { revisionOfEntry } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame } from '../../core/hooks.ts';
import { showRevisionInStore } from '../../core/selection/storeNavigation.ts';
import styles from './ReplicatedLog.module.css';

export function BackToStore({ term, index }: { readonly term: number; readonly index: number }) {
  const app = useApp();
  const { back } = useMessages().storeDetails.version;
  const revision = useFrame((frame) => revisionOfEntry(frame, term, index));
  const hasBar = useArrangement((shown) => revision > 0 && shown.selectedBar?.modRevision === revision);
  if (!hasBar) return undefined;
  return (
    <button type="button" className={styles.back} onClick={() => showRevisionInStore(app, revision)}>
      {back(revision)}
    </button>
  );
}
