/** The parts of the page that regions and features have room for, but that belong to a folder above them. `app` provides them. */
import { type ComponentType, createContext, useContext } from 'react';
import type { Language, Messages } from '../../i18n/index.ts';
import type { AppServices } from './appContext.tsx';
import type { MenuItem } from './menuItem.ts';

export type MenuId = 'cluster' | 'teach' | 'runs' | 'speed' | 'view';

export type MenuItemsOf = (
  menu: MenuId,
  context: { readonly app: AppServices; readonly language: Language; readonly messages: Messages },
) => readonly MenuItem[];

export interface Slots {
  /** The desktop's columns of the cluster and its data, for an exported image. */
  readonly DesktopColumns: ComponentType<{ readonly hasHeadline: boolean }>;
  /** Lazy-loads the items of the top bar's menus. */
  loadMenus(): Promise<{ readonly menuItemsOf: MenuItemsOf }>;
  /** Opens runs, snapshots, assignments or submissions. */
  openFiles(app: AppServices, files: readonly File[]): Promise<void>;
}

export const SlotsContext = createContext<Slots>({
  DesktopColumns: () => undefined,
  loadMenus: async () => ({ menuItemsOf: () => [] }),
  openFiles: async () => undefined,
});

export function useSlots(): Slots {
  return useContext(SlotsContext);
}
