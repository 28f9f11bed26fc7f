/** Names the kind of cluster above the stage, and opens the list of its departures from Figure 2. */
import { useState } from 'react';
import { clusterKindOf } from '../../../workers/index.ts';
import { ChunkError } from '../../components/ChunkError.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import styles from './KindLabel.module.css';

/** Lazy-loaded: it has the texts of the rule table. */
const KindPopup = lazyComponent(() => import('./KindPopup.tsx').then((module) => module.KindPopup), ChunkError);

export function KindLabel() {
  const texts = useMessages().clusterSettings.kind;
  const kind = clusterKindOf(useRun().scenario);
  const [anchor, setAnchor] = useState<HTMLElement>();

  function close(): void {
    setAnchor(undefined);
    anchor?.focus();
  }

  return (
    <>
      <button
        type="button"
        className={styles.label}
        data-cluster-kind={kind}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        onClick={({ currentTarget }) => setAnchor(anchor === undefined ? currentTarget : undefined)}
      >
        {texts.names[kind]}
        <Icon name="down" />
      </button>
      {anchor !== undefined && <KindPopup anchor={anchor} onClose={close} />}
    </>
  );
}
