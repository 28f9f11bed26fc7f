/** Lazy-loads the chunk of all panels when the first one is opened, and shows an error if that fails. */
import { useWords } from '../../core/appContext.tsx';
import { onDemand } from '../../core/lazy/lazyComponent.tsx';
import type { PanelId } from '../../core/stores/panels.ts';
import { Empty, Panel } from './parts/Panel.tsx';

export const LazyPanel = onDemand<{ readonly panel: PanelId }>(
  () => import('./PanelById.tsx').then((module) => module.AnyPanel),
  LoadFailed,
);

function LoadFailed({ panel }: { readonly panel: PanelId }) {
  const words = useWords().panels;
  return (
    <Panel panel={panel}>
      <Empty title={words.missing} />
    </Panel>
  );
}
