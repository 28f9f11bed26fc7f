/** `React.lazy` with an error fallback. A component's chunk loads when it is first rendered, but not before the first paint. */
import { type ComponentType, createElement, lazy, Suspense } from 'react';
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
  return (props) => <Suspense fallback={Placeholder && createElement(Placeholder, props)}>{createElement(Loaded, props)}</Suspense>;
}
