/**
 * Links the words of a stop to the picture. A text on screen registers the targets that it names. A part of the picture marks
 * itself if it is named, and registers that mark. The text then marks only the words whose target is marked, so what is not drawn
 * stays plain text.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SubjectRegion } from '../views/subject.ts';

/** A `key` is a row of the Store. A `value` is a key, or `key=value`, under a member or in the log. */
export type TargetId = `${'member' | 'client' | 'entry' | 'revision'} ${number}` | `${'key' | 'value'} ${string}`;

export interface Registration {
  readonly target: TargetId;
  /** The next target that the same words name, as in "revisions 2 to 4". */
  readonly next?: TargetId | undefined;
  readonly region?: SubjectRegion | undefined;
}

export type Mentions = Readonly<Record<'named' | 'marked', readonly Registration[]>>;
export type MentionStore = StoreApi<Mentions>;

export function createMentions(): MentionStore {
  return createStore<Mentions>()(() => ({ named: [], marked: [] }));
}

/** Returns the function that removes the registrations again. */
export function register(store: MentionStore, list: keyof Mentions, added: readonly Registration[]): () => void {
  store.setState((state) => ({ [list]: [...state[list], ...added] }));
  return () => store.setState((state) => ({ [list]: state[list].filter((each) => !added.includes(each)) }));
}

export function hasTarget(list: readonly Registration[], target: TargetId): boolean {
  return list.some((each) => each.target === target);
}
