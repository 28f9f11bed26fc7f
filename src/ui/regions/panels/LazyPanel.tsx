/** Renders a panel by its id. It lazy-loads the panel's chunk, and shows an error if that fails. */
import { type ComponentType, createElement } from 'react';
import { ChunkError } from '../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { Disclosed } from '../../core/disclosureContext.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { PanelId } from '../../core/views/viewIds.ts';
import { PANEL_TABLE } from './panelTable.ts';
import { Panel } from './shared/Panel.tsx';

/** Cached, because React remounts a component whose identity changes. */
const components: Partial<Record<PanelId, ComponentType>> = {};

export function LazyPanel({ panel }: { readonly panel: PanelId }) {
  components[panel] ??= lazyComponent(PANEL_TABLE[panel].load, () => <LoadFailed panel={panel} />);
  const content = <Disclosed reveals={PANEL_TABLE[panel].reveals}>{createElement(components[panel])}</Disclosed>;
  return <ErrorBoundary key={panel}>{content}</ErrorBoundary>;
}

function LoadFailed({ panel }: { readonly panel: PanelId }) {
  return (
    <Panel panel={panel}>
      <ChunkError />
    </Panel>
  );
}
