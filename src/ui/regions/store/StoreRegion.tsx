/** The Store: a heading, the chart of keys by revisions, and the details. */
import type { ReactNode } from 'react';
import { useMessages } from '../../core/appContext.tsx';
import styles from './StoreRegion.module.css';

/** @param heading replaces the title */
export function StoreRegion({ heading }: { readonly heading?: ReactNode }) {
  const { store } = useMessages().workbench;
  return (
    <section className={styles.store} aria-label={store} data-region="store">
      <header className={styles.header}>
        {heading ?? <h2 className={styles.title}>{store}</h2>}
        {/* The member's menu and the buttons of the details. */}
      </header>
      <div className={styles.body}>
        <div className={styles.chart}>
          {/* The chart. */}
        </div>
        {/* The details. */}
      </div>
    </section>
  );
}
