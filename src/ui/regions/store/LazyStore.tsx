/** Lazy-loads the Store. The switch in its heading stays usable while the chunk loads, and if that fails. */
import type { ReactNode } from 'react';
import { ChunkError } from '../../components/ChunkError.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import styles from './StoreRegion.module.css';

interface StoreHeaderProps {
  readonly regionSwitch?: ReactNode;
}

export const LazyStore = lazyComponent(() => import('./StoreRegion.tsx').then((module) => module.StoreRegion), LoadFailed, Header);

function Header({ regionSwitch }: StoreHeaderProps) {
  return <header className={styles.header}>{regionSwitch}</header>;
}

function LoadFailed(props: StoreHeaderProps) {
  return (
    <div>
      <Header {...props} />
      <ChunkError />
    </div>
  );
}
