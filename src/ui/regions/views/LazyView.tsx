/** Renders a time view by its id, and lazy-loads its chunk. */

import { type ComponentType, createElement } from 'react';
import { ChunkError } from '../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { Disclosed } from '../../core/disclosureContext.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { TimeView } from '../../core/views/viewIds.ts';
import { TIME_VIEW_TABLE } from './timeViewTable.ts';

/** Cached, because React remounts a component whose identity changes. */
const views: Partial<Record<TimeView, ComponentType>> = {};

export function LazyView({ view }: { readonly view: TimeView }) {
  const { tabs } = useMessages().workbench;
  views[view] ??= lazyComponent(TIME_VIEW_TABLE[view].load, ChunkError);
  const content = <Disclosed reveals={TIME_VIEW_TABLE[view].reveals}>{createElement(views[view])}</Disclosed>;
  // The other views have a `ViewHeader`.
  const needsHeading = view === 'events' || view === 'history';
  return (
    <ErrorBoundary key={view}>
      {needsHeading && <h2 className="visually-hidden">{tabs[view]}</h2>}
      {content}
    </ErrorBoundary>
  );
}
