/** Lets the parts of the picture mark what the text on screen names. `stores/mentions.ts` describes the mechanism. */
import { createContext, useContext, useLayoutEffect } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { useApp } from '../appContext.tsx';
import { useMentions } from '../hooks.ts';
import { hasTarget, register, type TargetId } from '../stores/mentions.ts';
import type { SubjectRegion } from '../views/subject.ts';

/** A region loses its frame while something inside it is marked. */
export const RegionContext = createContext<SubjectRegion | undefined>(undefined);

/** Returns those of the targets that the text names. The caller must draw them with `data-mentioned`. */
export function useMarks(drawnTargets: () => readonly TargetId[]): readonly TargetId[] {
  const { mentions } = useApp();
  const region = useContext(RegionContext);
  const marks = useMentions(
    ({ named }) => (named.length === 0 ? [] : drawnTargets().filter((each) => hasTarget(named, each))),
    shallow,
  );
  useLayoutEffect(() => {
    const added = marks.map((target) => ({ target, region }));
    return added.length === 0 ? undefined : register(mentions, 'marked', added);
  }, [mentions, marks, region]);
  return marks;
}

/** Returns the value of `data-mentioned` for an element that stands for each of these targets. */
export function useMention(...targets: readonly TargetId[]): true | undefined {
  return useMarks(() => targets).length > 0 || undefined;
}

/** Returns the numbers or keys of one kind that the text names, in its order, whether or not they are in view. */
export function useNamed(kind: 'member' | 'client' | 'entry' | 'revision' | 'key'): readonly string[] {
  return useMentions(
    ({ named }) => named.flatMap(({ target }) => (target.startsWith(kind) ? target.slice(kind.length + 1) : [])),
    shallow,
  );
}
