/** Lazy-loads the Store. */
import { ChunkError } from '../../components/ChunkError.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';

export const LazyStore = lazyComponent(() => import('./StoreRegion.tsx').then((module) => module.StoreRegion), ChunkError);
