/** `React.lazy` with an error fallback. A component's chunk loads when it is first rendered, but not before the first paint. */
import { type ComponentType, createElement, lazy, type ReactNode, Suspense, useLayoutEffect } from 'react';
import { afterFirstPaint } from './afterFirstPaint.ts';

/**
 * @param Fallback rendered if the chunk fails to load (offline)
 * @param Placeholder rendered while it loads; omitted: nothing
 */
export function lazyComponent<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Fallback: ComponentType<P>,
  Placeholder?: ComponentType<P>,
): ComponentType<P> {
  const Loaded = lazy<ComponentType<P>>(() =>
    afterFirstPaint()
      .then(load)
      .then(
        (component) => ({ default: component }),
        () => ({ default: Fallback }),
      ),
  );
  return (props) => (
    <Suspense fallback={<Loading>{Placeholder && createElement(Placeholder, props)}</Loading>}>
      {createElement(Loaded, props)}
    </Suspense>
  );
}

let loadingCount = 0;

/** Whether a lazy component on the page is still waiting for its chunk. */
export function isComponentLoading(): boolean {
  return loadingCount > 0;
}

function Loading({ children }: { readonly children: ReactNode }) {
  useLayoutEffect(() => {
    loadingCount++;
    return () => {
      loadingCount--;
    };
  }, []);
  return children;
}
