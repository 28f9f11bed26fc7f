/** Keeps the Store's selected bar and the page's selection consistent. */
import { revisionOfEntry } from '../../../view/index.ts';
import type { RunStore } from './runs.ts';
import type { Selectable, SelectionStore } from './selection.ts';
import type { StoreViewStore } from './storeView.ts';

/** Selecting a bar selects its revision. The bar stays selected until anything but that revision or its log entry is. */
export function syncSelectedBar(storeView: StoreViewStore, selection: SelectionStore, runs: RunStore): void {
  const revisionOf = (item: Selectable | undefined) => {
    if (item?.type === 'entry') return revisionOfEntry(runs.getState().run.frame(), item.term, item.index);
    return item?.type === 'revision' ? item.revision : undefined;
  };
  storeView.subscribe(({ selectedBar }, before) => {
    const { selected, select } = selection.getState();
    // A selected request stays drawn while its bars are examined.
    if (selectedBar === before.selectedBar || selected?.type === 'call') return;
    if (selectedBar !== undefined) select({ type: 'revision', revision: selectedBar.modRevision });
    else if (revisionOf(selected) === before.selectedBar?.modRevision) select(undefined);
  });
  selection.subscribe(({ selected }, before) => {
    const { selectedBar, selectBar } = storeView.getState();
    if (selected !== before.selected && selectedBar !== undefined && revisionOf(selected) !== selectedBar.modRevision)
      selectBar(undefined);
  });
}
