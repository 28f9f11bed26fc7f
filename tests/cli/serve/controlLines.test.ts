// Parsing of control lines, and the errors for invalid ones.
import { expect, test } from 'vitest';
import { CONTROL_HELP, parseControlLine } from '../../../src/cli/serve/controlLines.ts';
import type { FaultContext } from '../../../src/runs/index.ts';

/** Three members; the link from n1 to n2 is cut, and the one back is slow. */
const CONTEXT: FaultContext = {
  dialect: 'serve',
  members: [1, 2, 3],
  leader: 3,
  isRunning: () => true,
  isCut: (from, to) => from === 1 && to === 2,
  isSlowed: (from, to) => from === 2 && to === 1,
};

const act = (...actions: readonly object[]) => ({ ok: true, value: { type: 'act', actions } });

test.each([
  ['stop 2', act({ type: 'crash', member: 2 })],
  ['  start   n2 ', act({ type: 'restart', member: 2 })],
  ['pause 1', act({ type: 'pause', member: 1 })],
  ['timeout 3', act({ type: 'electionTimeout', members: [3] })],
  ['first 2', act({ type: 'timeoutFirst', member: 2 })],
  ['cut 1>3', act({ type: 'cut', cause: 'hand', links: [[1, 3]] })],
  [
    'split 1,2|3',
    act({
      type: 'cut',
      cause: 'hand',
      links: [
        [1, 3],
        [2, 3],
        [3, 1],
        [3, 2],
      ],
    }),
  ],
  [
    'slow 1-3 200ms',
    act({
      type: 'slow',
      links: [
        [1, 3],
        [3, 1],
      ],
      latency: 200_000,
    }),
  ],
  ['stop leader', act({ type: 'crash', member: 3 })],
  ['timeout leader', act({ type: 'electionTimeout', members: [3] })],
  ['cut leader>n1', act({ type: 'cut', cause: 'hand', links: [[3, 1]] })],
  ['heal', act({ type: 'heal', cause: 'all', links: [[1, 2]] }, { type: 'slow', links: [[2, 1]] })],
  ['heal 2-3', act()],
  ['time x0.5', { ok: true, value: { type: 'time', pace: 0.5 } }],
  ['seed 7', { ok: true, value: { type: 'reset', seed: 7 } }],
  ['reset', { ok: true, value: { type: 'reset' } }],
])('%s', (line, parsed) => {
  expect(parseControlLine(line, CONTEXT)).toEqual(parsed);
});

test.each([
  ['cut 2', 4],
  ['slow leader 200ms', 4],
  ['slow 1ms', 6],
])('%s affects only links between existing members', (line, count) => {
  const parsed = parseControlLine(line, CONTEXT);
  const [action] = parsed.ok && parsed.value.type === 'act' ? parsed.value.actions : [];
  const links = action !== undefined && 'links' in action ? action.links : [];
  expect(links).toHaveLength(count);
  expect(Math.max(...links.flat())).toBe(3);
});

test('a space separates the groups of a partition', () => {
  expect(parseControlLine('partition 1,2 3', CONTEXT)).toEqual(parseControlLine('split 1,2|3', CONTEXT));
});

test('stop leader fails if there is no leader', () => {
  expect(parseControlLine('stop leader', { ...CONTEXT, leader: 0 })).toEqual({ ok: false, error: 'there is no leader now' });
});

test.each([
  'stop',
  'stop 12',
  'stop 4',
  'cut 1-4',
  'split 1,2|3,4,5',
  'cut',
  'cut 1-1',
  'split 1|1',
  'slow',
  'slow 2 0ms',
  'cut leader-3',
  'slow 2 fast',
  'slow 2 2h',
  'time fast',
  'time x1000',
  'seed x',
])('%s is refused, in one line', (line) => {
  const parsed = parseControlLine(line, CONTEXT);
  expect(parsed).toEqual({ ok: false, error: expect.stringMatching(/^.{10,}$/) });
});

test('the error for an unknown command lists the valid ones', () => {
  const names = CONTROL_HELP.match(/^[a-z]+/gm) ?? [];
  const parsed = parseControlLine('explode 2', CONTEXT);
  expect(parsed.ok).toBe(false);
  for (const name of [...names, 'start', 'seed']) expect(parsed).toMatchObject({ error: expect.stringContaining(name) });
});

test('names a full-width character', () => {
  expect(parseControlLine('loss 1-3 20％', CONTEXT)).toEqual({ ok: false, error: '“％” (U+FF05) is not ASCII: write % instead' });
});
