/** Lazy-loads the chunk of all panels when the first one is opened, and shows an error if that fails. */
import { useMessages } from '../../core/appContext.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { PanelId } from '../../core/stores/panels.ts';
import { EmptyState, Panel } from './parts/Panel.tsx';

export const LazyPanel = lazyComponent<{ readonly panel: PanelId }>(
  () => import('./PanelById.tsx').then((module) => module.PanelById),
  LoadFailed,
);

function LoadFailed({ panel }: { readonly panel: PanelId }) {
  const messages = useMessages().panels;
  return (
    <Panel panel={panel}>
      <EmptyState title={messages.missing} />
    </Panel>
  );
}
