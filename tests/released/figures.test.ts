/**
 * The figure ids of `npm run bench -- raft` stay stable. The timing helper is mocked, so that the suite lists them without
 * measuring.
 *
 * @module-tag long
 */
import { expect, test, vi } from 'vitest';
import type { Contender } from '../../src/cli/bench/measured/timing.ts';

vi.mock('../../src/cli/bench/measured/timing.ts', async (load) => ({
  ...(await load<object>()),
  measureInterleaved: (contenders: readonly Contender[]) => contenders.map(({ id }) => ({ id, value: 1, unit: '1/s' })),
  logProgress: () => undefined,
}));

test('the figure ids of fed9a07 are still reported', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  await import('../../src/cli/bench/measured/raft.ts');
  const printed = write.mock.calls.map(([text]) => String(text)).join('');
  write.mockRestore();
  const rates = [
    'raft/members=3/batch=1',
    'raft/members=3/batch=64',
    'raft/members=5/batch=1',
    'raft/members=5/batch=64',
    'raft/quorum-index/voters=5',
    'raft/quorum-index/voters=1000',
  ];
  expect(JSON.parse(printed)).toEqual({
    figures: expect.arrayContaining([
      ...rates.map((id) => ({ id, value: 1, unit: '1/s' })),
      { id: 'raft/members=3/catch-up=100000', value: expect.any(Number), unit: 'ms' },
    ]),
  });
});
