/**
 * Lazy-loads a component: when it is first rendered, but not before the first paint. `React.lazy` is not used, because React keeps
 * a `Suspense` fallback for at least 300 ms, however soon the chunk arrives.
 */
import { type ComponentType, createElement, type FunctionComponent, useLayoutEffect, useState } from 'react';
import { afterFirstPaint } from './afterFirstPaint.ts';

let loadingCount = 0;

export type LazyComponent<P> = FunctionComponent<P> & {
  /** Loads the chunk at once, so that the component's first render is complete. Never rejects. */
  preload(): Promise<unknown>;
};

/**
 * @param Fallback rendered if the chunk fails to load (offline)
 * @param Placeholder rendered while it loads; omitted: nothing
 */
export function lazyComponent<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Fallback: ComponentType<P>,
  Placeholder?: ComponentType<P>,
): LazyComponent<P> {
  let loading: Promise<ComponentType<P>> | undefined;
  let loaded: ComponentType<P> | undefined;
  async function preload(): Promise<ComponentType<P>> {
    loading ??= load().catch(() => Fallback);
    loaded = await loading;
    return loaded;
  }
  function Lazy(props: P) {
    const [Loaded, setLoaded] = useState(() => loaded);
    useLayoutEffect(() => {
      if (Loaded !== undefined) return;
      void afterFirstPaint()
        .then(preload)
        .then((component) => setLoaded(() => component));
      loadingCount++;
      return () => {
        loadingCount--;
      };
    }, [Loaded]);
    const Shown = Loaded ?? Placeholder;
    return Shown && createElement(Shown, props);
  }
  return Object.assign(Lazy, { preload });
}

/** Whether a lazy component on the page is still waiting for its chunk. */
export function isComponentLoading(): boolean {
  return loadingCount > 0;
}
