/** A timeline's visible span and zoom, which the scrubber shares with the Timeline tab so that their playheads are one line. */
import { createContext, type ReactNode, type RefObject, useContext, useState } from 'react';
import type { Span } from './geometry.ts';

interface TimelineScale {
  readonly span: RefObject<Span | undefined>;
  /** The length of the span that the user has chosen, virtual µs. */
  readonly zoom: RefObject<number | undefined>;
}

const createScale = (): TimelineScale => ({ span: { current: undefined }, zoom: { current: undefined } });

const ScaleContext = createContext<TimelineScale | undefined>(undefined);

export function SharedTimelineScale({ children }: { readonly children: ReactNode }) {
  const [scale] = useState(createScale);
  return <ScaleContext value={scale}>{children}</ScaleContext>;
}

/** The scale of the enclosing {@link SharedTimelineScale}, or else the component's own. */
export function useTimelineScale(): TimelineScale {
  const [own] = useState(createScale);
  return useContext(ScaleContext) ?? own;
}
