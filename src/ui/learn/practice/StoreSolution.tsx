/** Explains an exercise on the store with the Store chart: one chart for each request that was asked about. */
import { useMemo, useState } from 'react';
import type { StoreExercise } from '../../../practice/index.ts';
import { buildStoreChart, type StoreOverlays } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import type { SelectedBar } from '../../core/arrangement/opened.ts';
import type { ChartCapacity, ChartScroll } from '../../regions/store/chart/chartLayout.ts';
import { StoreChart } from '../../regions/store/chart/StoreChart.tsx';
import styles from './StoreExercise.module.css';

/** Holds the store of any exercise. */
const WHOLE_STORE: ChartCapacity = { rows: 3, columns: 6 };

export function StoreSolution({ exercise: { kind, store } }: { readonly exercise: StoreExercise }) {
  const texts = useMessages().storeExercises;
  return [...store.overlays.entries()].map(([i, overlays]) => (
    <figure key={i} className={styles.solution}>
      <figcaption>{kind === 'txn' ? texts.txnCaption(i) : texts.captions[kind]}</figcaption>
      <Chart kv={store.kv} overlays={overlays} />
    </figure>
  ));
}

function Chart({ kv, overlays }: { readonly kv: StoreExercise['store']['kv']; readonly overlays: StoreOverlays }) {
  const [scroll, setScroll] = useState<ChartScroll>({});
  const [selectedBar, selectBar] = useState<SelectedBar>();
  const [chosenRevision, chooseRevision] = useState<number>();
  const data = useMemo(() => buildStoreChart(kv, { ...WHOLE_STORE, ...scroll }, overlays), [kv, scroll, overlays]);
  return (
    <StoreChart
      data={data}
      fitsContent
      scroll={scroll}
      selectedBar={selectedBar}
      chosenRevision={chosenRevision}
      onChooseRevision={chooseRevision}
      onScroll={setScroll}
      onSelectBar={selectBar}
    />
  );
}
