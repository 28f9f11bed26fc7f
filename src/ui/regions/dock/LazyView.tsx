/** Renders a view of the dock by its id, and lazy-loads its chunk. */
import { type ComponentType, createElement } from 'react';
import { ChunkError } from '../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { Disclosed } from '../../core/disclosureContext.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { DockView } from '../../core/views/viewIds.ts';
import { DOCK_TABLE } from './dockTable.ts';

/** Cached, because React remounts a component whose identity changes. */
const views: Partial<Record<DockView, ComponentType>> = {};

export function LazyView({ view }: { readonly view: DockView }) {
  views[view] ??= lazyComponent(DOCK_TABLE[view].load, ChunkError);
  const content = <Disclosed reveals={DOCK_TABLE[view].reveals}>{createElement(views[view])}</Disclosed>;
  return <ErrorBoundary key={view}>{content}</ErrorBoundary>;
}
