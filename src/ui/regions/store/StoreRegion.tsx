/** The Store: a heading, the chart of keys by revisions, and the details. */

import { memberName } from '../../../base/index.ts';
import { defaultStoreMember } from '../../../view/index.ts';
import { ViewHeader } from '../../components/ViewHeader.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { SelectedVersion } from './details/SelectedVersion.tsx';
import { StoreControls, StoreDetails } from './details/StoreDetails.tsx';
import { LiveStoreChart } from './LiveStoreChart.tsx';
import styles from './StoreRegion.module.css';

export function StoreRegion() {
  const { store } = useMessages().workbench;
  const drawn = useDrawn();
  const chosen = useArrangement((shown) => shown.storeMember);
  const member = useFrame((frame) => frame.members[chosen - 1]?.ordinal ?? defaultStoreMember(frame));
  return (
    <section className={styles.store} aria-label={store} data-region="store">
      <ViewHeader className={styles.header} title={store}>
        {chosen > 0 && !drawn.storeDetails && <b>· {memberName(member)}</b>}
        {drawn.storeDetails && <StoreControls member={member} />}
      </ViewHeader>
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
