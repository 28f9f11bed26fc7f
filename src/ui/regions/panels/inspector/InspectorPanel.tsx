/** The inspector: shows the selected item. */
import { useSelection } from '../../../core/hooks.ts';
import { Panel } from '../shared/Panel.tsx';
import { EntryView } from './entry/EntryView.tsx';
import { RequestView } from './request/RequestView.tsx';

export function InspectorPanel() {
  const selected = useSelection((state) => state.selected);
  return (
    <Panel panel="inspector">
      {selected?.type === 'entry' && <EntryView term={selected.term} index={selected.index} />}
      {selected?.type === 'call' && <RequestView call={selected.call} />}
    </Panel>
  );
}
