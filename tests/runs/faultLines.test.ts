/** The text grammar of faults: the run file entries that each line gives in `serve` and in a lesson. */
import { expect, test } from 'vitest';
import { journalShape } from '../../src/runs/format/journal.ts';
import { checkAction, FAULT_HELP, type FaultContext, faultsOfLine, parseFaultLine } from '../../src/runs/index.ts';

/** Five members led by n4, of which n5 is stopped, and n7 was removed; the link from n1 to n3 is cut, and the one back is slow. */
const CLUSTER: Omit<FaultContext, 'dialect'> = {
  members: [1, 2, 3, 4, 5],
  leader: 4,
  removed: [7],
  isRunning: (member) => member !== 5 && member !== 7,
  hasClient: () => true,
  isCut: (from, to) => from === 1 && to === 3,
  isSlowed: (from, to) => from === 3 && to === 1,
};

/** The entries without their times, or the error. */
function entriesOf(text: string, dialect: FaultContext['dialect'], leader = CLUSTER.leader): unknown {
  const line = parseFaultLine(text);
  const faults = line?.ok ? faultsOfLine(line.value, { ...CLUSTER, dialect, leader }) : line;
  if (!faults?.ok) return faults?.error.en;
  for (const fault of faults.value) expect(checkAction(fault)).toBeUndefined();
  const written = journalShape(5).write(faults.value.map((action, order) => ({ at: 0, order, action })));
  return JSON.parse(JSON.stringify(written, (key, value) => (key === 'at' ? undefined : value)));
}

test.each<[string, unknown]>([
  ['stop n1, n2', [{ stop: 1 }, { stop: 2 }]],
  ['stop2', [{ stop: 2 }]],
  ['crash 2', [{ stop: 2 }]],
  ['partition 1|2|3', [{ cut: '1,2,3' }]],
  ['partition 1,2,3,4,5', []],
  ['shutdown leader', [{ shutdown: 4 }]],
  ['shutdown 5', 'n5 is not running'],
  ['wipe 2', 'n2 is running; stop it first'],
  ['wipe 5,7', [{ wipe: 5 }, { wipe: 7 }]],
  ['isolate 7', 'there is no n7'],
  ['start n7 --initial-cluster-state=existing', [{ startExisting: 7 }]],
  ['start 2 --force-new-cluster', 'n2 is running; stop it first'],
  ['pause leader', [{ pause: 4 }]],
  ['timeout 2,leader', [{ electionTimeout: [2, 4] }]],
  ['first n2', [{ first: 2 }]],
  ['first 4', 'n4 is the leader, which has no election timer'],
  ['first 5', 'n5 is not running'],
  ['first 8', 'there is no n8'],
  ['isolate 3', [{ cut: '3-1,2,4,5', cause: 'isolate:3' }]],
  ['cut 1>3 2>1', [{ cut: '1>3 2>1' }]],
  ['split 1|2|3', [{ cut: '1,2,3' }]],
  ['slow 2 200ms', [{ slow: '1-2 2>3,4,5 3,4,5>2', latency: 0.2 }]],
  ['slow n1>n2 0.5 s', [{ slow: '1>2', latency: 0.5 }]],
  ['slow 1-2 2-3 7 ms', [{ slow: '1-2 2-3', latency: 0.007 }]],
  ['slow 1-3 .5ms', [{ slow: '1-3', latency: 0.0005 }]],
  ['slow 1-3', [{ slow: '1-3' }]],
  ['drop next msgapp leader>3', [{ dropNext: '4>3', message: 'MsgApp' }]],
  ['hold MsgVote n2>n1', [{ hold: '2>1', message: 'MsgVote' }]],
  ['release MsgVote 2>1', [{ release: '2>1', message: 'MsgVote' }]],
  ['release leader>1', [{ release: '4>1' }]],
  ['loss 1-3 2.5%', [{ loss: '1-3', percent: 2.5 }]],
  ['reorder 1-3 0ms', [{ reorder: '1-3', delay: 0 }]],
  ['loss 1-3 150%', 'cannot read “loss 1-3 150%”; a percentage is between 0% and 100%'],
  ['reorder 2 61s', 'cannot read “reorder 2 61s”; the delay is at most 60s'],
  ['drop next 1>3', 'cannot read “drop next 1>3”; an example is “drop MsgApp 1>3” or “drop next MsgApp 1>3”'],
  ['stop 6', 'there is no n6'],
  ['cut leader-4', 'n4 is the leader, so the line names it twice'],
  ['split 1,2|2', 'cannot read “split 1,2|2”; an example is “split 1,2 | 3,4,5”'],
  ['slow 1-3 80', 'cannot read “slow 1-3 80”; an example is “slow 1-3 200ms” or “slow 1-3”'],
  ['stopped 2', undefined],
])('%s means the same in serve and in a lesson', (text, entries) => {
  expect([entriesOf(text, 'serve'), entriesOf(text, 'lesson')]).toEqual([entries, entries]);
});

test.each<[string, unknown, unknown]>([
  ['heal 1-3', [{ heal: '1>3' }, { slow: '3>1' }], [{ heal: '1-3' }]],
  ['heal', [{ heal: '1>3' }, { slow: '3>1' }], [{ heal: '1,2,3,4,5' }]],
  ['rejoin 3', [{ heal: '1>3' }], [{ heal: '3-1,2,4,5' }]],
  ['slow 500 us', [{ slow: '1,2,3,4,5', latency: 0.0005 }], [{ slow: 'all', latency: 0.0005 }]],
  ['partition 1,3', [{ cut: '1,3>2,4,5 2,4,5>1,3' }], [{ cut: '1,3-2,4,5', cause: 'wall:1', wall: [0.5, 0, 0.5, 1] }]],
  ['split 1,2 | 3,4,5', [{ cut: '1,2>3,4,5 3,4,5>1,2' }], [{ cut: '1,2-3,4,5', cause: 'wall:1', wall: [0.5, 0, 0.5, 1] }]],
])('%s has its own meaning in each', (text, inServe, inLesson) => {
  expect([entriesOf(text, 'serve'), entriesOf(text, 'lesson')]).toEqual([inServe, inLesson]);
});

test.each([
  ['1,2 3,4,5', '1,2|3,4,5'],
  ['n1, n2  n3, n4, n5', '1,2|3,4,5'],
  ['1,2 leader 3,5', '1,2|4|3,5'],
  ['1, 2 ,3', '1,2,3|4,5'],
])('partition %s means %s', (spaced, groups) => {
  for (const dialect of ['serve', 'lesson'] as const)
    expect(entriesOf(`partition ${spaced}`, dialect)).toEqual(entriesOf(`partition ${groups}`, dialect));
});

test.each(['1 2', '1 2 | 3 4 5', '1,2 3 | 4,5', '1,2 2,3'])('partition %s is ambiguous, and is refused', (groups) => {
  expect(entriesOf(`partition ${groups}`, 'serve')).toMatch(/^cannot read/);
});

test('a line that names the leader fails if there is none', () => {
  expect(entriesOf('slow leader 1ms', 'lesson', 0)).toBe('there is no leader now');
});

test.each(FAULT_HELP)('the example %s gives valid actions', (example) => {
  expect(entriesOf(example.replace(/^(wipe|start) 2/, '$1 5'), 'lesson')).toContainEqual(expect.any(Object));
});
