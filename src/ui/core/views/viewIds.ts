/** The ids of everything that the user can open. The type checker requires a label in the translations for each. */

/** In the order of the Panels menu. Each has a row in `regions/panels/panelTable.ts`. */
export const PANELS = ['inspector', 'memberLog', 'invariants', 'rules'] as const;
export type PanelId = (typeof PANELS)[number];

/** The keyboard shortcut of each panel. */
export const PANEL_KEYS: Readonly<Record<PanelId, string>> = {
  inspector: 'I',
  memberLog: '4',
  invariants: '5',
  rules: '6',
};

/** The dock's tabs other than the console. Each has a row in `regions/dock/dockTable.ts`. */
export const DOCK_VIEWS = ['timeline', 'sequence', 'events', 'history'] as const;
export type DockView = (typeof DOCK_VIEWS)[number];

export const DOCK_TABS = ['console', ...DOCK_VIEWS] as const;
export type DockTab = (typeof DOCK_TABS)[number];

/** The tables beside or below the Store's chart, in the order of their shortcuts, 1 to 3. */
export const STORE_DETAILS = ['keys', 'watches', 'leases'] as const;
export type StoreDetailsId = (typeof STORE_DETAILS)[number];

export const MAXIMIZABLE_REGIONS = ['stage', 'log', 'store', 'quorum', 'panel', 'dock'] as const;
export type MaximizableRegion = (typeof MAXIMIZABLE_REGIONS)[number];

export type PhoneTab = 'stage' | 'log' | 'store' | 'time' | 'inspect' | 'invariants';

export function isPanel(name: unknown): name is PanelId {
  return PANELS.some((panel) => panel === name);
}

export function isDockView(name: unknown): name is DockView {
  return DOCK_VIEWS.some((view) => view === name);
}

export function isStoreDetails(name: unknown): name is StoreDetailsId {
  return STORE_DETAILS.some((details) => details === name);
}

/** On a phone, this panel has a tab of its own. The others share the `inspect` tab, with a button each. */
export function hasOwnTab(panel: PanelId): panel is 'invariants' {
  return panel === 'invariants';
}
