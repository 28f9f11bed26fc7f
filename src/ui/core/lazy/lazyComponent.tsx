/**
 * Lazy-loads a component: when it is first rendered, but not before the first paint. `React.lazy` is not used, because React keeps
 * a `Suspense` fallback for at least 300 ms, however soon the chunk arrives.
 */
import { type ComponentType, createElement, useLayoutEffect, useState } from 'react';
import { afterFirstPaint } from './afterFirstPaint.ts';

let loadingCount = 0;

/**
 * @param Fallback rendered if the chunk fails to load (offline)
 * @param Placeholder rendered while it loads; omitted: nothing
 */
export function lazyComponent<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Fallback: ComponentType<P>,
  Placeholder?: ComponentType<P>,
): ComponentType<P> {
  let loading: Promise<ComponentType<P>> | undefined;
  let loaded: ComponentType<P> | undefined;
  return function Lazy(props) {
    const [Loaded, setLoaded] = useState(() => loaded);
    useLayoutEffect(() => {
      if (Loaded !== undefined) return;
      loading ??= afterFirstPaint()
        .then(load)
        .catch(() => Fallback);
      void loading.then((component) => {
        loaded = component;
        setLoaded(() => component);
      });
      loadingCount++;
      return () => {
        loadingCount--;
      };
    }, [Loaded]);
    const Shown = Loaded ?? Placeholder;
    return Shown && createElement(Shown, props);
  };
}

/** Whether a lazy component on the page is still waiting for its chunk. */
export function isComponentLoading(): boolean {
  return loadingCount > 0;
}
