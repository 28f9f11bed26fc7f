// The request budget is computed from the journal, however much that has grown between two checks.
// @module-tag long
import { expect, it } from 'vitest';
import { rangeRequest } from '../../../../src/console/index.ts';
import type { JournalEntry } from '../../../../src/sim/index.ts';
import { MAX_EXTERNAL_REQUESTS, trackRequestBudget } from '../../../../src/workers/mainThread/externalClients/requestBudget.ts';

const entryOf = (request: object): JournalEntry => ({ at: 1, order: 1, action: { type: 'call', request } as never });
const put = (size: number) => ({ type: 'put', key: 'a', value: 'x'.repeat(size) });

it('is used up after the maximum number of requests', () => {
  const journal: JournalEntry[] = [{ at: 0, order: 0, action: { type: 'crash', member: 1 } }];
  const budgetLevel = trackRequestBudget(() => journal);
  expect(budgetLevel()).toBe('normal');
  const read = entryOf(rangeRequest('a', ''));
  for (let i = 0; i < MAX_EXTERNAL_REQUESTS * 0.8; i++) journal.push(read);
  expect(budgetLevel()).toBe('low');
  for (let i = 0; i < MAX_EXTERNAL_REQUESTS * 0.2; i++) journal.push(read);
  expect(budgetLevel()).toBe('none');
});

it('is used up after the maximum size of put values, including those in transactions', () => {
  const journal: JournalEntry[] = [];
  const budgetLevel = trackRequestBudget(() => journal);
  for (let i = 0; i < 20; i++) journal.push(entryOf(put(1_000_000)));
  expect(budgetLevel()).toBe('normal');
  for (let i = 0; i < 6; i++)
    journal.push(entryOf({ type: 'txn', compare: [], success: [put(1_000_000)], failure: [put(1_000_000)] }));
  expect(budgetLevel()).toBe('none');
});
