/**
 * The row store returns every row as it was appended, and keeps a long trace in a fraction of its size.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  actInline,
  advanceInline,
  createInlineRun,
  freshScenario,
  makeRow,
  packRows,
  type Row,
  SECOND,
} from '../../src/sim/index.ts';
import { compressRows, expandRows } from '../../src/view/fold/compressedRows.ts';
import { appendRows, createRowStore, recordedRow } from '../../src/view/fold/rowStore.ts';
import { scaled } from '../scale.ts';

test('compression keeps any value that a column can hold', async () => {
  const byte = fc.nat(255);
  const int = fc.integer();
  const large = fc.oneof(int, fc.maxSafeInteger(), fc.maxSafeNat(), fc.constant(0.5));
  const row = fc.record({
    time: fc.maxSafeNat(),
    kind: fc.nat(2),
    a: byte,
    b: byte,
    term: int,
    index: int,
    p: int,
    q: int,
    r: int,
    ref: large,
  });
  await fc.assert(
    fc.property(fc.array(row), (rows) => {
      expect(expandRows(compressRows(packRows(rows)))).toEqual(packRows(rows));
    }),
    { numRuns: scaled(300) },
  );
});

test('a workload takes less than 12 bytes a row, and reads back unchanged', () => {
  const run = createInlineRun(freshScenario(5, 1));
  actInline(run, { type: 'workload', rate: 100, reads: 50, keys: 10 });
  const store = createRowStore();
  const appended: Row[] = [];
  while (run.kernel.now < 8 * SECOND) {
    const { rows } = advanceInline(run, run.kernel.now + SECOND / 50);
    appendRows(store, packRows(rows));
    appended.push(...rows.map((row) => makeRow(row.time, row.kind, row)));
  }
  expect(JSON.stringify(appended.map((_, position) => recordedRow(store, position)))).toBe(JSON.stringify(appended));

  const blocks = store.batches.filter((rows) => 'bytes' in rows);
  const rowCount = blocks.reduce((sum, { count }) => sum + count, 0);
  expect(rowCount).toBeGreaterThan(16_000);
  expect(blocks.reduce((sum, { kind, bytes }) => sum + kind.length + bytes.length, 0)).toBeLessThan(12 * rowCount);
  // The sequence diagram orders the rows of an instant within one batch.
  const starts = store.starts.slice(1);
  expect(starts.filter((start) => appended[start]?.time === appended[start - 1]?.time)).toEqual([]);
});
