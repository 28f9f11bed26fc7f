/**
 * The selected and the hovered item, which every region highlights. The arrangement holds the selected one, which a subject may
 * name.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { deepEqual } from '../../../base/index.ts';
import type { EventRef, WhySubject } from '../../../view/index.ts';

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
  /** A question, which is answered as of `askedAt` wherever the playhead goes. */
  | { readonly type: 'question'; readonly subject: WhySubject; readonly askedAt: number; readonly opensCauses?: boolean };

/** The entry, request or member that a question is about. */
export function itemOfSubject(subject: WhySubject): Extract<Selectable, { type: 'entry' | 'call' | 'member' }> | undefined {
  if ('index' in subject) return { type: 'entry', term: subject.term, index: subject.index };
  if ('call' in subject) return { type: 'call', call: subject.call };
  return 'member' in subject ? { type: 'member', member: subject.member } : undefined;
}

/** The item to mark in the views. A question marks the item that it is about. */
export function markedItemOf(selected: Selectable | undefined): Selectable | undefined {
  return selected?.type === 'question' ? itemOfSubject(selected.subject) : selected;
}

export function markedCallOf({ selected }: Pick<Selection, 'selected'>): number | undefined {
  const item = markedItemOf(selected);
  return item?.type === 'call' ? item.call : undefined;
}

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
      if (!deepEqual(get().selected, item)) onSelect(item);
    },
    hover: (hovered) => {
      if (!deepEqual(get().hovered, hovered)) set({ hovered });
    },
  }));
}
