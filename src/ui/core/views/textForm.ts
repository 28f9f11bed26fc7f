/** The kind of box that a layout gives to the text of a lesson, a challenge or a note, which chooses its type sizes. */
import { createContext, useContext } from 'react';

/** `wide`: across the window. `column`: beside the cluster. `compact`: above or below a small cluster. */
export type TextForm = 'wide' | 'column' | 'compact';

export const TextFormContext = createContext<TextForm>('wide');

export function useTextForm(): TextForm {
  return useContext(TextFormContext);
}
