/** The description of a menu's item. */
import type { ReactNode } from 'react';

export interface MenuItem {
  readonly id: string;
  readonly text: string;
  /** Undefined for a plain item. Otherwise the state of a radio item or, with `isToggle`, of a checkbox item. */
  readonly chosen: boolean | undefined;
  readonly isToggle?: boolean;
  readonly choose: () => void;
  readonly icon?: ReactNode;
  /** A description under the label. */
  readonly note?: string | undefined;
  /** Begins a group under this heading. An empty heading leaves only the rule between the groups. */
  readonly heading?: string;
  /** Makes the item open these items in a submenu. Its `choose` is then not called. */
  readonly submenu?: readonly MenuItem[];
  /** A keyboard shortcut, shown after the label. */
  readonly keys?: string | undefined;
  /** Shows the item as disabled. `choose` is still called, so that it can report the reason. */
  readonly disabledReason?: string | undefined;
  /** The `data-cluster-action` attribute of an action on the cluster. */
  readonly action?: string;
}

export function plainItem(id: string, text: string, choose: () => void): MenuItem {
  return { id, text, chosen: undefined, choose };
}
