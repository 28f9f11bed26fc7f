/** The state of the Store view: whether it replaces the log, which details are open, and what is chosen in it. */
import { createStore, type StoreApi } from 'zustand/vanilla';

/** The tables beside or below the chart, in the order of their shortcuts, 1 to 3. */
export const STORE_DETAILS = ['keys', 'watches', 'leases'] as const;
export type StoreDetailsId = (typeof STORE_DETAILS)[number];

export function isStoreDetails(name: string | undefined): name is StoreDetailsId {
  return STORE_DETAILS.some((details) => details === name);
}

/** One version of a key, which the chart draws as a bar. */
export interface SelectedBar {
  readonly key: string;
  readonly modRevision: number;
}

export interface StoreView {
  /** It takes the place of the log and the quorum card. A phone has a tab instead. */
  readonly isShown: boolean;
  readonly details: StoreDetailsId | undefined;
  /** Ordinal of the member whose store is shown; 0 follows the running member that has applied most. */
  readonly member: number;
  /** The revision at which the keys are listed. Undefined follows the latest. */
  readonly revision: number | undefined;
  readonly selectedBar: SelectedBar | undefined;
  /** The element to focus once it is rendered: the details, the selected bar, or the selected entry of the log. */
  readonly focusTarget: 'details' | 'bar' | 'entry' | undefined;
  setShown(isShown: boolean): void;
  setDetails(details: StoreDetailsId | undefined): void;
  /** Also gives them the focus. */
  openDetails(details: StoreDetailsId): void;
  setFocusTarget(target: StoreView['focusTarget']): void;
  setMember(member: number): void;
  setRevision(revision: number | undefined): void;
  selectBar(bar: SelectedBar | undefined): void;
  /** Forgets the member, revision and bar. */
  clearChoices(): void;
}

export type StoreViewStore = StoreApi<StoreView>;

const NO_CHOICES = { member: 0, revision: undefined, selectedBar: undefined, focusTarget: undefined };

export function createStoreView(): StoreViewStore {
  return createStore<StoreView>()((set) => ({
    isShown: false,
    details: undefined,
    ...NO_CHOICES,
    setShown: (isShown) => set({ isShown }),
    setDetails: (details) => set({ details }),
    openDetails: (details) => set({ details, focusTarget: 'details' }),
    setFocusTarget: (focusTarget) => set({ focusTarget }),
    setMember: (member) => set({ member }),
    setRevision: (revision) => set({ revision }),
    selectBar: (selectedBar) => set({ selectedBar }),
    clearChoices: () => set(NO_CHOICES),
  }));
}
