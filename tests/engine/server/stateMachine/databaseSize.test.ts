/**
 * Compares the database size model with `endpoint status` of a real etcd 3.6.14 for the same histories: one put at a time, with a
 * backend commit after each.
 */
import { expect, test } from 'vitest';
import {
  addPairs,
  compactDatabaseFile,
  createDatabaseFile,
  fileSize,
  usedSize,
} from '../../../../src/engine/server/stateMachine/databaseSize.ts';

const PAGE = 4096;
/** Stored bytes of a pair, excluding its value. */
const PAIR_OVERHEAD = 36;

function sizesOf(value: number, count: number): number[] {
  let file = createDatabaseFile([]);
  return Array.from({ length: count }, () => {
    file = addPairs(file, [PAIR_OVERHEAD + value]);
    return fileSize(file) / PAGE;
  });
}

test('large values are rewritten with later ones, so the file grows faster than its contents', () => {
  expect(sizesOf(1_000_000, 12)).toEqual([250, 739, 1472, 2449, 2449, 2449, 3182, 3182, 3915, 3915, 4648, 4648]);
  expect(sizesOf(100_000, 10)).toEqual([30, 79, 153, 251, 251, 251, 325, 325, 399, 399]);
});

test('small values take about their own size', () => {
  expect(sizesOf(20, 8).at(-1)).toBe(5);
  expect(Math.abs((sizesOf(1_000, 17).at(-1) ?? 0) - 16)).toBeLessThan(2);
  expect(Math.abs((sizesOf(20, 10_000).at(-1) ?? 0) - (10_000 * (PAIR_OVERHEAD + 20 + 16)) / (0.9 * PAGE))).toBeLessThan(20);
});

test('compaction frees pages, and defragmentation shrinks the file', () => {
  const values = [1, 2, 3].map(() => 1_000_000 + PAIR_OVERHEAD);
  const full = values.reduce((file, size) => addPairs(file, [size]), createDatabaseFile([]));
  const compacted = compactDatabaseFile(full, values.slice(1));
  expect(fileSize(compacted)).toBe(fileSize(full));
  expect(usedSize(compacted)).toBe(fileSize(createDatabaseFile(values.slice(1))));
  expect(usedSize(compacted)).toBeLessThan(usedSize(full));
  // The next change reuses the free pages.
  expect(fileSize(addPairs(compacted, [PAIR_OVERHEAD]))).toBe(fileSize(full));
});
