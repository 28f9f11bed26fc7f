/** Passes the drawn parts to the page's regions. Dialogs, such as the legend, are outside the provider and draw everything. */
import { createContext, useContext } from 'react';
import { DEFAULT_DRAWN, type Drawn } from './drawnParts.ts';

export const DrawnContext = createContext(DEFAULT_DRAWN);

export function useDrawn(): Drawn {
  return useContext(DrawnContext);
}
