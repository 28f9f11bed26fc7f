/** After `--force-new-cluster`, a member exits as removed only if it dials a peer that has removed it. */
import { expect, test } from 'vitest';
import { linesAt } from '../../../src/sim/index.ts';
import { playCase } from './playCase.ts';

const force = (members: number | string) => `start ${members} --force-new-cluster`;
const FORCED_N1 = ['stop 1,2,3', force(1), 'wait 6'];
const TWO_CLUSTERS = ['isolate 1', ...FORCED_N1, force(2), 'wait 3', 'heal', 'wait 3'];

/** For each member: `serves` if it has accepted a write, or else why it has exited. */
function outcomesOf(steps: readonly string[], size = 3): string {
  const puts = Array.from({ length: size }, (_, i) => `put key${i + 1} ${i + 1}`);
  const { observations, monitor, released } = playCase([...steps, 'wait 3', ...puts], 1, size);
  expect([...monitor.findings.violations, ...released.flatMap(({ thrown }) => thrown)]).toEqual([]);
  return (observations.at(-1) ?? [])
    .map(({ exit, keys }, i) => exit ?? (keys?.includes(`key${i + 1}`) ? 'serves' : 'runs'))
    .join(' ');
}

test.each([
  ['the second is forced later', [...FORCED_N1, force(2)], 'serves removed crash'],
  ['the second is forced a moment later', ['stop 1,2,3', force(1), force(2)], 'serves removed crash'],
  ['the third is forced too', [...FORCED_N1, force(2), 'wait 2', force(3)], 'serves removed removed'],
  ['the first restarts afterwards', [...FORCED_N1, force(2), 'wait 2', 'stop 1', 'start 1'], 'serves removed crash'],
  ['the rejected member starts alone', [...FORCED_N1, force(2), 'wait 2', 'stop 1', 'start 2'], 'crash runs crash'],
  ['the first returns after the second', [...FORCED_N1, 'stop 1', force(2), 'wait 2', 'start 1'], 'removed serves crash'],
  ['both run when a partition heals', TWO_CLUSTERS, 'serves serves crash'],
  ['one of two clusters is forced again', [...TWO_CLUSTERS, 'stop 1', force(1)], 'removed serves crash'],
  ['an old member meets two clusters', [...TWO_CLUSTERS, 'start 3'], 'serves serves removed'],
])('%s', (_, steps, outcomes) => {
  expect(outcomesOf(steps)).toBe(outcomes);
});

test('of five members, only the first forced one serves', () => {
  const steps = ['stop 1,2,3,4,5', force(1), 'wait 6', force(2), 'wait 2', force('3,4'), 'start 5'];
  expect(outcomesOf(steps, 5)).toBe('serves removed removed removed removed');
});

test('the first forced member logs that it has rejected the second', () => {
  const { history } = playCase([...FORCED_N1, force(2), 'wait 1']);
  const warnings = linesAt(history, 1, history.run.kernel.now).filter(({ level }) => level === 'warn');
  expect(warnings.at(-1)?.message).toBe('rejected stream from remote peer because it was removed');
});

test('the second forced member logs why it has exited', () => {
  const { history } = playCase([...FORCED_N1, force(2), 'wait 1']);
  expect(linesAt(history, 2, history.run.kernel.now).at(-1)?.message).toBe('data-dir used by this member must be removed');
});
