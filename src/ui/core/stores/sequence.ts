/** The time range and the filter that the sequence diagram and the event list share, and the client history's filter. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SequenceFilter, SequenceKind, TimeRange } from '../../../view/index.ts';

/** The follow mode of the range: the latest activity up to the playhead, the playhead itself, or only the user. */
export type FollowMode = 'activity' | 'playhead' | 'off';

export interface SequenceView {
  /** Without Details, the diagram shows one exchange, and ignores the range, the follow mode and the filter. */
  readonly hasDetails: boolean;
  /** The range that the diagram shows, or last showed. Undefined until it is opened. It can change in every frame of playback. */
  readonly range: TimeRange | undefined;
  readonly follow: FollowMode;
  readonly filter: SequenceFilter;
  /** The event list's additional filters. `member` is an ordinal; 0 = all. */
  readonly listFilter: { readonly member: number; readonly text: string };
  /** The key prefix that the client history is filtered by. */
  readonly historyKey: string;
  setListFilter(listFilter: SequenceView['listFilter']): void;
  setRange(range: TimeRange | undefined, follow: FollowMode): void;
  toggleKind(kind: SequenceKind): void;
}

export type SequenceStore = StoreApi<SequenceView>;

export function createSequenceStore(): SequenceStore {
  return createStore<SequenceView>()((set, get) => ({
    hasDetails: false,
    range: undefined,
    follow: 'activity',
    filter: { hidden: ['heartbeat'] },
    listFilter: { member: 0, text: '' },
    historyKey: '',
    setListFilter: (listFilter) => set({ listFilter }),
    setRange: (range, follow) => set({ range, follow }),
    toggleKind: (kind) => {
      const { hidden } = get().filter;
      set({ filter: { hidden: hidden.includes(kind) ? hidden.filter((other) => other !== kind) : [...hidden, kind] } });
    },
  }));
}
