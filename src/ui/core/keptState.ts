/** State that a component or a lazy-loaded store holds itself, and that a reload keeps. Each piece is JSON, under a unique name. */
import { type Dispatch, type SetStateAction, useCallback, useEffect, useState } from 'react';
import { useApp } from './appContext.tsx';
import { perApp } from './perApp.ts';

export const keptStateOf = perApp(() => {
  /** The values from before the reload. Their owners may appear late, or more than once, while the page starts. */
  const restored = new Map<string, unknown>();
  const readers = new Map<string, () => unknown>();
  return {
    restore(values: Readonly<Record<string, unknown>>): void {
      for (const [name, value] of Object.entries(values)) restored.set(name, value);
    },
    forgetRestored: () => restored.clear(),
    /** JSON would drop undefined, so it is stored as null. */
    values: () => Object.fromEntries([...restored, ...[...readers].map(([name, read]) => [name, read() ?? null] as const)]),
    restoredOr<T>(name: string, initial: T): T {
      return restored.has(name) ? ((restored.get(name) ?? undefined) as T) : initial; // the owner of the name has stored it
    },
    /** @returns a function that ends the state */
    keep(name: string, read: () => unknown): () => void {
      readers.set(name, read);
      return () => {
        if (readers.get(name) === read) readers.delete(name);
      };
    },
  };
});

/** Like `useState`. The state still ends when the component unmounts. Give it a new name if its values change their meaning. */
export function useKeptState<T>(name: string, initial: T): [T, Dispatch<SetStateAction<T>>] {
  const kept = keptStateOf(useApp());
  const [value, setValue] = useState(() => kept.restoredOr(name, initial));
  useEffect(() => kept.keep(name, () => value), [kept, name, value]);
  return [value, setValue];
}

/** A flag that stays set for as long as `scope` is the same, such as the current run. */
export function useKeptFlag(name: string, scope: unknown): [boolean, () => void] {
  const kept = keptStateOf(useApp());
  const [flaggedScope, setFlaggedScope] = useState(() => (kept.restoredOr(name, false) ? scope : undefined));
  const isSet = flaggedScope === scope;
  useEffect(() => kept.keep(name, () => isSet), [kept, name, isSet]);
  return [isSet, useCallback(() => setFlaggedScope(scope), [scope])];
}

/** Keeps a field that changes without a render, such as a canvas's zoom, for as long as the component is mounted. */
export function useKeptField<Owner>(name: string, owner: Owner, field: keyof Owner): void {
  const kept = keptStateOf(useApp());
  useEffect(() => {
    owner[field] = kept.restoredOr(name, owner[field]);
    return kept.keep(name, () => owner[field]);
  }, [kept, name, owner, field]);
}
