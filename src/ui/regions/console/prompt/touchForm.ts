/** Whether the layout has asked for the console's touch form: one pane, targets for a finger, and keys above the keyboard. */
import { createContext, useContext } from 'react';

export const TouchForm = createContext(false);

export function useIsTouchForm(): boolean {
  return useContext(TouchForm);
}
