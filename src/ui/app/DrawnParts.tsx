/** Provides the drawn parts to the regions. */
import type { ReactNode } from 'react';
import { useArrangement } from '../core/hooks.ts';
import { usePageFlag } from '../core/usePageFlag.ts';
import { DrawnContext } from '../core/views/drawnContext.ts';

export function DrawnParts({ children }: { readonly children: ReactNode }) {
  const drawn = useArrangement((shown) => shown.drawn);
  usePageFlag('stage-only', !(drawn.log || drawn.card || drawn.prompt));
  usePageFlag('one-hue', !drawn.terms);
  return <DrawnContext value={drawn}>{children}</DrawnContext>;
}
