/** The reducer's state: the open view, panels and tabs, and the selection. It does not depend on the window. */

import type { Selectable } from '../stores/selection.ts';
import type { ViewMode } from '../views/drawnParts.ts';
import {
  isTimeView,
  type MaximizableRegion,
  type PanelId,
  type PhoneTab,
  type StoreDetailsId,
  type ViewId,
} from '../views/viewIds.ts';

/** One version of a key, which the Store's chart draws as a bar. */
export interface SelectedBar {
  readonly key: string;
  readonly modRevision: number;
}

/** The selection and the panels from before Why? opened. */
export type BeforeWhy = Pick<Opened, 'selected' | 'selectedBar' | 'panels' | 'maximized'>;

export interface Opened {
  readonly viewMode: ViewMode;
  /** The desktop's selected tab. On a phone, it only chooses among the views of the `time` tab. */
  readonly view: ViewId;
  readonly storeDetails: StoreDetailsId | undefined;
  /** The newest last. */
  readonly panels: readonly PanelId[];
  readonly isConsoleOpen: boolean;
  readonly maximized: MaximizableRegion | undefined;
  readonly phoneTab: PhoneTab;
  /** The panel in a phone's `inspect` tab. */
  readonly phonePanel: PanelId;
  /** On a phone, the cluster is chosen instead of the view that shares its place. */
  readonly showsCluster: boolean;
  readonly selected: Selectable | undefined;
  readonly selectedBar: SelectedBar | undefined;
  /** Defined from a question until the inspector closes, wherever the answer's links have led. */
  readonly beforeWhy: BeforeWhy | undefined;
  /** Ordinal of the member that the panels show; 0 follows the leader. */
  readonly panelMember: number;
  /** The same for the Store; 0 follows the running member that has applied most. */
  readonly storeMember: number;
  /** The revision at which the keys are listed. Undefined follows the latest. */
  readonly revision: number | undefined;
  /** Takes the focus once it is rendered: a panel, the Store's details or selected bar, or the log's selected entry. */
  readonly focusTarget: PanelId | 'details' | 'bar' | 'entry' | undefined;
}

export interface OpenedState {
  readonly own: Opened;
  /** The user's changes during each current request, by its key. */
  readonly overrides: Readonly<Record<string, Partial<Opened>>>;
  /** The user or the stored run has chosen `own.isConsoleOpen`. Otherwise that is false, and the surroundings decide. */
  readonly hasConsoleChoice: boolean;
  /** The user has closed the console outside an activity, which also holds for their next cluster. */
  readonly prefersClosedConsole: boolean;
  /** The `RunInfo.id` of the run that the selection and the members in `own` refer to. */
  readonly runId: string;
}

export const NO_CONSOLE_CHOICE = { hasConsoleChoice: false, prefersClosedConsole: false } as const;

export const NO_STORE_CHOICES = { storeMember: 0, revision: undefined, selectedBar: undefined } as const;

/** The fields that a new cluster resets. */
export const NEW_CLUSTER = {
  ...NO_STORE_CHOICES,
  selected: undefined,
  beforeWhy: undefined,
  panelMember: 0,
  phoneTab: 'stage',
} as const;

export const NO_VIEWS = { view: 'log', storeDetails: undefined, panels: [], maximized: undefined } as const;

/** Returns the change that closes the views which only Detailed has buttons for. */
export function closeDetails({ view }: Opened): Partial<Opened> {
  return { ...NO_VIEWS, view: isTimeView(view) ? 'log' : view };
}

export const NOTHING_OPENED: Opened = {
  ...NEW_CLUSTER,
  ...NO_VIEWS,
  viewMode: 'detailed',
  isConsoleOpen: false,
  phonePanel: 'inspector',
  showsCluster: false,
  focusTarget: undefined,
};
