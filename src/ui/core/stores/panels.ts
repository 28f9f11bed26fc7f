/** The panel store: which panels are open, which member they show, and which one takes the focus. */
import { createStore, type StoreApi } from 'zustand/vanilla';

/** In the order of the Panels menu. */
export const PANELS = ['inspector', 'memberLog', 'invariants', 'rules'] as const;

/** The type checker requires a row in `regions/panels/panelTable.ts` and labels in the translations for each id. */
export type PanelId = (typeof PANELS)[number];

export function isPanel(name: string): name is PanelId {
  return PANELS.some((panel) => panel === name);
}

/** On a phone, this panel has a tab of its own. The others share the `inspect` tab, with a button each. */
export function hasOwnTab(panel: PanelId): panel is 'invariants' {
  return panel === 'invariants';
}

/** The keyboard shortcut of each panel. */
export const PANEL_KEYS: Readonly<Record<PanelId, string>> = {
  inspector: 'I',
  memberLog: '4',
  invariants: '5',
  rules: '6',
};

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
  /** The server log highlights its last line that contains this text. */
  readonly highlightedLine: string | undefined;
  /** The Rules panel lists all of etcd's departures from Figure 2. */
  readonly showsDepartures: boolean;
  /** The panel that has just been opened and takes the focus. */
  readonly focusTarget: PanelId | undefined;
  /** Closes a visible panel; opens any other. */
  toggle(panel: PanelId): void;
  /** Opens a panel, unless it is visible already. */
  show(panel: PanelId): void;
  close(panel: PanelId): void;
  /** Closes the panel that was opened last. */
  closeNewest(): void;
  /** @returns whether a panel has this shortcut */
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

export function isInspectorShown(panels: Panels): boolean {
  return shownPanels(panels).includes('inspector');
}

export function createPanels(): PanelStore {
  return createStore<Panels>()((set, get) => ({
    open: [],
    maxShown: MAX_SHOWN_WIDE,
    inspected: 'inspector',
    member: 0,
    highlightedLine: undefined,
    showsDepartures: false,
    focusTarget: undefined,
    toggle: (panel) => {
      if (shownPanels(get()).includes(panel)) get().close(panel);
      else get().show(panel);
    },
    show: (panel) => {
      const { open, maxShown } = get();
      if (shownPanels(get()).includes(panel)) return;
      set({ open: [...open.filter((other) => other !== panel), panel].slice(-maxShown), focusTarget: panel });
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
      const panel = PANELS.find((each) => PANEL_KEYS[each] === key.toUpperCase());
      if (panel !== undefined) get().toggle(panel);
      return panel !== undefined;
    },
    inspect: (inspected) => set({ inspected }),
    showMember: (member) => set({ member }),
    setWide: (isWide) => set({ maxShown: isWide ? MAX_SHOWN_WIDE : 1 }),
    clearFocusTarget: () => set({ focusTarget: undefined }),
  }));
}
