/** Passes the arrangement's disclosure to the regions. A comparison inherits it. */

import { type ComponentType, createContext, type ReactNode, useContext } from 'react';
import { type Timeline, timelineUntil } from '../../view/index.ts';
import type { Run } from '../../workers/index.ts';
import { type AppServices, useMessages } from './appContext.tsx';
import { allows, type Disclosure, FULL_DISCLOSURE, type Reveals } from './arrangement/disclose.ts';
import { useArrangement, useRun, useTimedFrame } from './hooks.ts';

export function disclosureOf({ arrangement }: Pick<AppServices, 'arrangement'>): Disclosure {
  return arrangement.getState().disclosure;
}

/** The run's timeline, which ends at the playhead while the future is withheld. */
export function disclosedTimeline(run: Run, { future }: Disclosure): Timeline {
  return future ? run.timeline() : timelineUntil(run.timeline(), run.playhead());
}

/** Lasts until the cluster is replaced, so a new attempt is hidden again. */
export function revealChallenge(app: AppServices): void {
  if (!disclosureOf(app).solution) app.pageState.setState({ revealedClusterKey: app.runs.getState().clusterKey });
}

export const DisclosureContext = createContext<Disclosure>(FULL_DISCLOSURE);

export function PageDisclosure({ children }: { readonly children: ReactNode }) {
  const disclosure = useArrangement((shown) => shown.disclosure);
  return <DisclosureContext value={disclosure}>{children}</DisclosureContext>;
}

export function useDisclosure(): Disclosure {
  return useContext(DisclosureContext);
}

/** The time up to which the run may be shown, virtual µs. */
export function useDisclosedUntil(): number {
  const { future } = useDisclosure();
  const run = useRun();
  return useTimedFrame(() => (future ? Number.POSITIVE_INFINITY : run.playhead()));
}

/** For the layout only: without the internals, the page has just the console and the server logs. */
export function useIsOperatorView(): boolean {
  return !useDisclosure().internals;
}

export function useShownSwitches<Name>(names: readonly Name[] = []): readonly Name[] {
  return useDisclosure().switches ? names : [];
}

/** Renders its children only while what they reveal is disclosed, and otherwise a note. */
export function Disclosed({ reveals, children }: { readonly reveals: Reveals; readonly children: ReactNode }) {
  const { withheld } = useMessages().chrome;
  return allows(useDisclosure(), reveals) ? children : <p className="withheld">{withheld}</p>;
}

/** A row of a table of views. While the view is shown, its parts ask for any other facts themselves. */
export type ViewRow = { readonly reveals: Reveals; readonly load: () => Promise<ComponentType> };
