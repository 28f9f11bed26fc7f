/** The Store: a heading, the chart of keys by revisions, and the details. */
import type { ReactNode } from 'react';
import { useMessages } from '../../core/appContext.tsx';
import { LiveStoreChart } from './LiveStoreChart.tsx';
import styles from './StoreRegion.module.css';

/** @param regionSwitch is shown instead of the title */
export function StoreRegion({ regionSwitch }: { readonly regionSwitch?: ReactNode }) {
  const { store } = useMessages().workbench;
  return (
    <section className={styles.store} aria-label={store} data-region="store">
      <header className={styles.header}>
        <h2 className={regionSwitch ? 'visually-hidden' : styles.title}>{store}</h2>
        {regionSwitch}
        {/* The member's menu and the buttons of the details. */}
      </header>
      <div className={styles.body}>
        <div className={styles.chart}>
          <LiveStoreChart />
        </div>
        {/* The details. */}
      </div>
    </section>
  );
}
