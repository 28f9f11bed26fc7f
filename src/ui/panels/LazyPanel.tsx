/** Lazy-loads the chunk of all panels when the first one is opened, and shows an error if that fails. */
import { useWords } from '../frame/context.tsx';
import { onDemand } from '../frame/onDemand.tsx';
import type { PanelId } from '../stores/panels.ts';
import { Empty, Panel } from './parts/Panel.tsx';

export const LazyPanel = onDemand<{ readonly panel: PanelId }>(
  () => import('./AnyPanel.tsx').then((module) => module.AnyPanel),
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
