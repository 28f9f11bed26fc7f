// @vitest-environment happy-dom
/** A run that starts from given logs: the size of its cells, its columns, and the invented keys that stay out of the way. */
import { act } from 'react';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { useShownKey } from '../../../../src/ui/core/selection/followedKey.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { DataTable } from '../../../../src/ui/regions/data/DataTable.tsx';
import { useHasData } from '../../../../src/ui/regions/data/useHasData.ts';
import { COMMIT_COLUMN } from '../../../../src/ui/regions/log/columnWidths.ts';
import { fitLargeCells } from '../../../../src/ui/regions/log/largeCells.ts';
import { boundaryAfter, layoutLog, ROW_LABEL } from '../../../../src/ui/regions/log/layout.ts';
import { ReplicatedLog } from '../../../../src/ui/regions/log/ReplicatedLog.tsx';
import { followedRange, newestIndex } from '../../../../src/view/index.ts';
import { createTestRoot } from '../../testRoot.ts';
import { openCluster } from '../headline/typedCluster.ts';

const PROJECTOR = { width: 607, height: 520, font: 16, label: ROW_LABEL, maxCell: 64 };
const TERMS = [
  [1, 1, 2],
  [1, 1, 2, 2, 2],
  [1, 1, 2, 3, 3],
];

function openGivenLogs() {
  const logs = Object.fromEntries(TERMS.map((terms, i) => [i + 1, { terms, term: 3, vote: 0, commit: 0 }]));
  const cluster = openCluster(3, { boot: 'lean', logs });
  onTestFinished(cluster.run.dispose);
  return cluster;
}

describe('the cells', () => {
  const cellsOf = (length: number, rowCount: number, room = PROJECTOR) =>
    fitLargeCells(room, { length, rowCount, term: 8, hasGaps: true });

  it('grow up to their limit, with the texts beside them', () => {
    const cells = cellsOf(3, 3);
    expect([cells.pitch - 2, cells.rowHeight]).toEqual([PROJECTOR.maxCell, PROJECTOR.maxCell]);
    expect(cells.font).toBeGreaterThan(PROJECTOR.font);
  });

  it.each([520, 380])('of Figure 7 fit a box of %i px, with a gap for the markers', (height) => {
    const { rowHeight, rowGap, font, termFont } = cellsOf(12, 7, { ...PROJECTOR, height });
    expect(7 * (rowHeight + rowGap) + 4 * font).toBeLessThan(height);
    expect(rowGap).toBeGreaterThan(font);
    expect(termFont).toBeLessThan(rowHeight);
  });

  it.each([3, 7, 12])('of logs with %i entries leave room for a no-op and for discarded entries', (length) => {
    const { pitch, font } = cellsOf(length, 5);
    expect((ROW_LABEL + COMMIT_COLUMN + 7) * font + (length + 1) * pitch).toBeLessThanOrEqual(PROJECTOR.width);
  });

  it('stay in place for three more entries, and then follow the end of the log', async () => {
    const { run, type } = openGivenLogs();
    const cellSize = cellsOf(5, 3);
    const layoutNow = () => {
      const frame = run.frame();
      const range = { first: 1, last: newestIndex(frame) };
      const windowOf = (columns: number) => followedRange(frame, columns);
      return layoutLog(frame, ENGLISH, { ...PROJECTOR, font: cellSize.font }, { range, windowOf, cellSize, hasDiscarded: true });
    };
    const givenEnd = boundaryAfter(5, layoutNow());
    for (const last of [7, 8]) {
      await type('put color blue', 3);
      expect([newestIndex(run.frame()), layoutNow().first, boundaryAfter(5, layoutNow())]).toEqual([last, 1, givenEnd]);
    }
    await type('put color red');
    const { first, last, columns } = layoutNow();
    expect([first > 1, last, columns.at(-1)?.chars]).toEqual([true, 9, 'color=red'.length]);
  });
});

const Data = () => (
  <>
    {useHasData() && <DataTable />}
    <output>{useShownKey()}</output>
  </>
);

it('the page shows the keys that the user names, and no invented ones', async () => {
  const { run, type } = openGivenLogs();
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  await act(async () =>
    createTestRoot(page).render(
      <AppProvider app={app}>
        <ReplicatedLog isFreePlay givenLength={app.arrangement.getState().givenLength} />
        <Data />
      </AppProvider>,
    ),
  );
  const texts = (selector: string) => [...page.querySelectorAll(selector)].map(({ textContent }) => textContent);
  const keysAfter = async (line: string) => {
    await act(() => type(line, 3));
    return texts('[data-region="data"] tbody th, [data-other-keys], output');
  };
  expect(await keysAfter('get missing')).toEqual(['']);
  expect(texts('[data-has-large-cells]')).toHaveLength(1);
  expect(texts('[data-region="data"]')).toEqual([]);
  expect(page.textContent).not.toMatch(/\bi\d/);
  expect(await keysAfter('put x 1')).toEqual(['x', 'x']);
  expect(await keysAfter('get i2')).toEqual(['i2', 'x', 'i2']);
  expect(await keysAfter('put i3 mine')).toEqual(['i3', 'x', 'i3']);
});
