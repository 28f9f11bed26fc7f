/** The panel store: which panels are open, which member they show, and which one takes the focus. */
import { createStore, type StoreApi } from 'zustand/vanilla';

/** In the order of the rail. A panel's keyboard shortcut is its position, counted from 1. */
export const PANELS = ['keys', 'watches', 'leases', 'memberLog'] as const;

/** The type checker requires a row in `regions/panels/panelTable.ts` and labels in the translations for each id. */
export type PanelId = (typeof PANELS)[number];

/** Panels shown in a wide window. Opening another closes the least recently opened one. */
const MAX_SHOWN_WIDE = 2;

export interface Panels {
  /** The newest last. */
  readonly open: readonly PanelId[];
  /** How many of the newest are shown. */
  readonly maxShown: number;
  /** The panel in a phone's `inspect` tab. */
  readonly inspected: PanelId;
  /** Ordinal of the member shown; 0 follows the leader. */
  readonly member: number;
  /** The panel that has just been opened and takes the focus. */
  readonly focusTarget: PanelId | undefined;
  /** Closes a visible panel; opens any other. */
  toggle(panel: PanelId): void;
  close(panel: PanelId): void;
  /** Closes the panel that was opened last. */
  closeNewest(): void;
  /** '1' is the first panel. @returns whether there is such a panel */
  toggleByKey(key: string): boolean;
  inspect(panel: PanelId): void;
  showMember(member: number): void;
  setWide(isWide: boolean): void;
  /** Called once the new panel has taken the focus. */
  clearFocusTarget(): void;
}

export type PanelStore = StoreApi<Panels>;

/** The open panels that fit, the most recently opened last. */
export function shownPanels({ open, maxShown }: Panels): readonly PanelId[] {
  return open.slice(-maxShown);
}

export function createPanels(): PanelStore {
  return createStore<Panels>()((set, get) => ({
    open: [],
    maxShown: MAX_SHOWN_WIDE,
    inspected: 'watches',
    member: 0,
    focusTarget: undefined,
    toggle: (panel) => {
      const { open, maxShown, close } = get();
      if (open.slice(-maxShown).includes(panel)) close(panel);
      else set({ open: [...open.filter((other) => other !== panel), panel].slice(-maxShown), focusTarget: panel });
    },
    close: (panel) => {
      const { open } = get();
      if (!open.includes(panel)) return;
      set({ open: open.filter((other) => other !== panel), focusTarget: undefined });
    },
    closeNewest: () => {
      const newest = get().open.at(-1);
      if (newest !== undefined) get().close(newest);
    },
    toggleByKey: (key) => {
      const panel = /^[1-9]$/.test(key) ? PANELS[Number(key) - 1] : undefined;
      if (panel !== undefined) get().toggle(panel);
      return panel !== undefined;
    },
    inspect: (inspected) => set({ inspected }),
    showMember: (member) => set({ member }),
    setWide: (isWide) => set({ maxShown: isWide ? MAX_SHOWN_WIDE : 1 }),
    clearFocusTarget: () => set({ focusTarget: undefined }),
  }));
}
