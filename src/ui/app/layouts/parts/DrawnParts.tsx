/** Provides the drawn parts to the regions. */
import type { ReactNode } from 'react';
import { useArrangement } from '../../../core/hooks.ts';
import { DrawnContext } from '../../../core/views/drawnContext.ts';

export function DrawnParts({ children }: { readonly children: ReactNode }) {
  return <DrawnContext value={useArrangement((shown) => shown.drawn)}>{children}</DrawnContext>;
}
