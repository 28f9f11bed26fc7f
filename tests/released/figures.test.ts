/**
 * The figure ids of `npm run bench -- raft` and `ui --raftscope` stay stable. The timing helper is mocked, so that the suite lists
 * them without measuring.
 *
 * @module-tag long
 */
import { expect, test, vi } from 'vitest';
import { CASES, frameFigures, startupFigures } from '../../scripts/bench/raftscopeFigures.ts';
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

test.each([
  ['7237d82', 'ui/beside'],
  ['4eb0599c', 'ui/features/compare'],
])('the ids of %s for the comparison with RaftScope are still reported', (_, prefix) => {
  const figures = [
    ...CASES.flatMap((each) => frameFigures(each, 'etcdscope', [{ frames: 1, p99: 2, work: 3 }])),
    ...startupFigures('etcdscope', { content: 4, alive: 5 }),
  ];
  const cases = ['idle', 'requests=10', 'requests=10/cpu=quarter', 'requests=10/cores=1', 'requests=10/members=9'];
  expect(figures).toEqual(
    expect.arrayContaining([
      ...cases.flatMap((name) => [
        { id: `${prefix}/${name}/etcdscope/frames`, value: 1, unit: '/s' },
        { id: `${prefix}/${name}/etcdscope/interval-p99`, value: 2, unit: 'ms' },
        { id: `${prefix}/${name}/etcdscope/work`, value: 3, unit: 'ms' },
      ]),
      { id: 'ui/beside/first-content/etcdscope', value: 4, unit: 'ms' },
      { id: 'ui/beside/alive/etcdscope', value: 5, unit: 'ms' },
    ]),
  );
});
