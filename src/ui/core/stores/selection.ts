/** The selected and the hovered item, which every region highlights. The arrangement holds the selected one, which a subject may name. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { EventRef } from '../../../view/index.ts';

export type Selectable =
  | { readonly type: 'member'; readonly member: number }
  | { readonly type: 'entry'; readonly term: number; readonly index: number }
  | { readonly type: 'call'; readonly call: number }
  /** A revision of the key-value store. */
  | { readonly type: 'revision'; readonly revision: number }
  /** A message between members, by its id. Its send time finds it in the run's history after it has arrived. */
  | { readonly type: 'flight'; readonly flight: number; readonly sentAt: number }
  /** An event of the causal event log. */
  | { readonly type: 'event'; readonly ref: EventRef }
  /** Both directions between two members, a < b. */
  | { readonly type: 'link'; readonly a: number; readonly b: number }
  | { readonly type: 'wall'; readonly wall: number }
  /** Whatever the headline says at the playhead. */
  | { readonly type: 'headline' };

export interface Selection {
  /** Stays until something else is selected or Esc is pressed. */
  readonly selected: Selectable | undefined;
  readonly hovered: Selectable | undefined;
  select(item: Selectable | undefined): void;
  hover(item: Selectable | undefined): void;
}

export type SelectionStore = StoreApi<Selection>;

/** @param onSelect passes the user's choice to the arrangement, whose result is copied into `selected` */
export function createSelection(selected: Selectable | undefined, onSelect: Selection['select']): SelectionStore {
  return createStore<Selection>()((set, get) => ({
    selected,
    hovered: undefined,
    select: (item) => {
      if (!isSameSelectable(get().selected, item)) onSelect(item);
    },
    hover: (hovered) => {
      if (!isSameSelectable(get().hovered, hovered)) set({ hovered });
    },
  }));
}

/** Whether both identify the same item, or both are undefined. */
export function isSameSelectable(a: Selectable | undefined, b: Selectable | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined) return false;
  switch (a.type) {
    case 'member':
      return b.type === 'member' && a.member === b.member;
    case 'entry':
      return b.type === 'entry' && a.term === b.term && a.index === b.index;
    case 'call':
      return b.type === 'call' && a.call === b.call;
    case 'revision':
      return b.type === 'revision' && a.revision === b.revision;
    case 'flight':
      return b.type === 'flight' && a.flight === b.flight;
    case 'event':
      return b.type === 'event' && a.ref.id === b.ref.id;
    case 'link':
      return b.type === 'link' && a.a === b.a && a.b === b.b;
    case 'headline':
      return b.type === 'headline';
    case 'wall':
      return b.type === 'wall' && a.wall === b.wall;
  }
}
