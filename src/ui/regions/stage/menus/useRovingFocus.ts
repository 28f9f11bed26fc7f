/** Roving tabindex (WAI-ARIA APG): a group of elements is one tab stop, and the arrow keys move the focus within it. */
import { useMemo, useRef, useState } from 'react';

export interface RovingFocus {
  /** Id of the current tab stop; undefined if the group is empty. */
  readonly tabbable: string | undefined;
  /** Makes this element the tab stop. */
  readonly setTabStop: (id: string) => void;
  /** Moves the focus as an arrow, Home or End key directs, wrapping around. */
  readonly move: (from: string, key: string) => void;
  readonly focus: (id: string | undefined) => void;
  /** A `ref` callback for the element with this id. */
  readonly refFor: (id: string) => (element: HTMLOrSVGElement | null) => void;
}

/** @param ids space-separated, in focus order */
export function useRovingFocus(ids: string): RovingFocus {
  const all = useMemo(() => (ids === '' ? [] : ids.split(' ')), [ids]);
  const [current, setCurrent] = useState(all[0]);
  const elements = useRef(new Map<string, HTMLOrSVGElement>());
  const steps = useMemo(() => {
    const focus = (id: string | undefined) => elements.current.get(id ?? '')?.focus();
    return {
      focus,
      setTabStop: (id: string) => setCurrent(id),
      move: (from: string, key: string) => {
        const next = all[neighbour(all.indexOf(from), all.length, key)] ?? from;
        setCurrent(next);
        focus(next);
      },
      refFor: (id: string) => (element: HTMLOrSVGElement | null) => {
        if (element === null) elements.current.delete(id);
        else elements.current.set(id, element);
      },
    };
  }, [all]);
  return { ...steps, tabbable: current !== undefined && all.includes(current) ? current : all[0] };
}

/** The zero-based index that a key moves to, wrapping around at `count`. */
function neighbour(at: number, count: number, key: string): number {
  switch (key) {
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    case 'ArrowLeft':
    case 'ArrowUp':
      return (at - 1 + count) % count;
    default:
      return (at + 1) % count;
  }
}
