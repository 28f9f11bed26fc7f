/** Measures the stage. */
import { useLayoutEffect, useState } from 'react';
import { observeSizes } from '../../../core/rendering/observeSizes.ts';
import type { Box } from './primitives.ts';

/** Tracks the size of an element; undefined until it has been measured. */
export function useBox(element: { readonly current: HTMLElement | null }): Box | undefined {
  const [box, setBox] = useState(firstPaintBox);
  // A layout effect, so that the first paint already shows the cluster.
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const measure = () => {
      const width = Math.floor(current.clientWidth);
      const height = Math.floor(current.clientHeight);
      setBox((old) => (old?.width === width && old.height === height ? old : { width, height }));
    };
    measure();
    return observeSizes([current], measure);
  }, [element]);
  return box;
}

/** Takes the initial size from the first-paint placeholder, which saves a render just for measuring. */
function firstPaintBox(): Box | undefined {
  const placeholder = document.querySelector<SVGSVGElement>('#opening svg');
  return placeholder === null ? undefined : { width: placeholder.width.baseVal.value, height: placeholder.height.baseVal.value };
}
