/** The ids of everything that the user can open. The type checker requires a label in the translations for each. */

/** In the order of the More menu. Each has a row in `regions/panels/panelTable.ts`. */
export const PANELS = ['inspector', 'memberLog', 'invariants', 'rules'] as const;
export type PanelId = (typeof PANELS)[number];

/** The keyboard shortcut of each panel. */
export const PANEL_KEYS: Readonly<Record<PanelId, string>> = {
  inspector: 'I',
  memberLog: '4',
  invariants: '5',
  rules: '6',
};

/** The views of the run over time. Each has a row in `regions/views/timeViewTable.ts`. */
export const TIME_VIEWS = ['timeline', 'sequence', 'events', 'history'] as const;
export type TimeView = (typeof TIME_VIEWS)[number];

/** The desktop shows one of these at a time, at the top of its right column. */
export const VIEWS = ['log', 'store', ...TIME_VIEWS] as const;
export type ViewId = (typeof VIEWS)[number];

export const VIEW_KEYS: Readonly<Partial<Record<ViewId, string>>> = { store: 'S', timeline: 'T' };

/** The tables beside or below the Store's chart, in the order of their shortcuts, 1 to 3. */
export const STORE_DETAILS = ['keys', 'watches', 'leases'] as const;
export type StoreDetailsId = (typeof STORE_DETAILS)[number];

/** These names are stored. `quorum` is the list of changes. */
export const MAXIMIZABLE_REGIONS = ['stage', 'view', 'quorum', 'panel', 'console'] as const;
export type MaximizableRegion = (typeof MAXIMIZABLE_REGIONS)[number];

export const PHONE_TABS = ['stage', 'log', 'store', 'time', 'inspect', 'invariants'] as const;
export type PhoneTab = (typeof PHONE_TABS)[number];

export function isPanel(name: unknown): name is PanelId {
  return PANELS.some((panel) => panel === name);
}

export function isTimeView(name: unknown): name is TimeView {
  return TIME_VIEWS.some((view) => view === name);
}

/** The view in a phone's Timeline tab, which all time views share. */
export function phoneTimeView(view: ViewId): TimeView {
  return isTimeView(view) ? view : 'timeline';
}

export function isStoreDetails(name: unknown): name is StoreDetailsId {
  return STORE_DETAILS.some((details) => details === name);
}

/** On a phone, this panel has a tab of its own. The others share the `inspect` tab, with a button each. */
export function hasOwnTab(panel: PanelId): panel is 'invariants' {
  return panel === 'invariants';
}
