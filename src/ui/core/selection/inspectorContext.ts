/** Tells a region whether its page has an inspector. An embed, a comparison and an exported image have none. */
import { createContext, useContext } from 'react';
import type { Arrangement } from '../arrangement/arrange.ts';

export const HasInspector = createContext(false);

/** Simple itself, and not the picture of a stop or a challenge. Its menus lead to the inspector, although it has no More menu. */
export function isSimpleView({ viewMode, labelsMessages }: Arrangement): boolean {
  return viewMode === 'simple' && !labelsMessages;
}

export function useHasInspector(): boolean {
  return useContext(HasInspector);
}
