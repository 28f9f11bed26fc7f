/** The Store: a heading, the chart of keys by revisions, and the details. */
import type { ReactNode } from 'react';
import { defaultStoreMember } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { SelectedVersion } from './details/SelectedVersion.tsx';
import { StoreControls, StoreDetails } from './details/StoreDetails.tsx';
import { LiveStoreChart } from './LiveStoreChart.tsx';
import styles from './StoreRegion.module.css';

/** @param regionSwitch is shown instead of the title */
export function StoreRegion({ regionSwitch }: { readonly regionSwitch?: ReactNode }) {
  const { store } = useMessages().workbench;
  const drawn = useDrawn();
  const chosen = useArrangement((shown) => shown.storeMember);
  const member = useFrame((frame) => frame.members[chosen - 1]?.ordinal ?? defaultStoreMember(frame));
  return (
    <section className={styles.store} aria-label={store} data-region="store">
      <header className={styles.header}>
        <h2 className={regionSwitch ? 'visually-hidden' : styles.title}>
          {store}
          {chosen > 0 && !drawn.storeDetails && ` · n${member}`}
        </h2>
        {regionSwitch}
        {drawn.storeDetails && <StoreControls member={member} />}
      </header>
      <div className={styles.body}>
        <div className={styles.chart}>
          <LiveStoreChart />
          <SelectedVersion member={member} />
        </div>
        <StoreDetails member={member} />
      </div>
    </section>
  );
}
