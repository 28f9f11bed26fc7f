/** Tells a region whether its page has an inspector. An embed, a comparison and an exported image have none. */
import { createContext, useContext } from 'react';

export const HasInspector = createContext(false);

export function useHasInspector(): boolean {
  return useContext(HasInspector);
}
