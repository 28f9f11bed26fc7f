/** The sections that follow the list of active faults in the Faults popup, from top to bottom. */

import type { ComponentType } from 'react';
import { ChaosSection } from './chaos/ChaosSection.tsx';
import { WorkloadSection } from './WorkloadSection.tsx';

interface PopupSection {
  readonly id: string;
  /** `close` closes the popup and returns the focus to its button. */
  readonly Section: ComponentType<{ readonly close: () => void }>;
}

export const POPUP_SECTIONS: readonly PopupSection[] = [
  { id: 'workload', Section: WorkloadSection },
  // Not first: the popup focuses its first control, and a text field would open a phone's keyboard.
  { id: 'chaos', Section: ChaosSection },
];
