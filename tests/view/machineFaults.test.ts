/**
 * What the page says and does during disk and clock faults. n1 leads the five members.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH, formatAction } from '../../src/i18n/index.ts';
import { type Action, actInline, createInlineRun, freshScenario, SECOND } from '../../src/sim/index.ts';
import { activeFaultsOf, catchUp, type Frame, leaseClock, speedModeOf, undoFault } from '../../src/view/index.ts';
import { answerWhy } from '../../src/view/why/answerWhy.ts';
import { waitingStatement } from './headlineText.ts';
import { observe, putAt } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';
import { sourceOf } from './why/answerLines.ts';

const stall = (member: number): Action => ({ type: 'disk', member, syncTime: 'stall' });

/** Applies the actions at 4 s. `at` returns the frame so many ms later. */
function sceneOf(...actions: Action[]) {
  const run = createInlineRun({ ...freshScenario(5, 1), electionTimeouts: { 1: [10], 2: [15], 3: [17], 4: [18], 5: [19] } });
  const advance = observe(run);
  advance(4 * SECOND);
  for (const action of actions) actInline(run, action);
  return { run, at: (ms: number) => advance(4 * SECOND + ms * 1000).frame };
}

const textOf = (frame: Frame, place: Parameters<typeof pageSentences>[1] = ['statement']) =>
  pageSentences(frame, place)
    .map(([, sentence]) => sentence)
    .join(' ')
    .replaceAll('\u00a0', ' ');

test('a blocked leader is named in the headline, the hint and the Why sentence', () => {
  const { run, at } = sceneOf(stall(1), putAt(1, 1, 'a', '1'));
  const frame = at(500);
  expect(textOf(frame)).toContain(`${waitingStatement('put')} n1 waits for a stalled fsync`);
  expect(textOf({ ...frame, calls: [] })).toContain('Leader n1 is blocked by its disk.');
  expect(textOf(frame, ['hint'])).toContain('n1 was blocked in fsync.');
  expect(textOf(frame, ['log'])).toContain('in memory on n1, not yet persisted');
  expect(speedModeOf(frame)).toBe('wait');
  const why = answerWhy(sourceOf({ run }), run.kernel.now, { type: 'call', call: 1 }, false);
  expect(JSON.stringify(why)).toContain('"type":"slowDisk","member":1');
  const later = at(8000);
  expect(textOf(later)).toMatch(/^The put timed out, but it took effect\./);
  expect(speedModeOf(later)).toBe('idle');
});

test('blocked followers are not reported as down or cut off, and a restart ends the block', () => {
  const { run, at } = sceneOf(stall(2), stall(3), stall(4), putAt(1, 1, 'a', '1'));
  const frame = at(300);
  expect(textOf(frame)).toContain('n2, n3 and n4 wait for a stalled fsync, which blocks Raft messages');
  for (const action of [{ type: 'crash', member: 2 } as const, { type: 'restart', member: 2 } as const]) actInline(run, action);
  expect(textOf(at(301), ['statement', 'hint'])).not.toMatch(/n2, n3 and n4/);
});

test('a blocked follower is not shown as catching up', () => {
  const frame = sceneOf(stall(2), ...[1, 2, 3, 4, 5, 6].map((call) => putAt(1, call, 'a', '1'))).at(500);
  expect(frame.members.map((member) => catchUp(frame, member))).not.toContain('log');
});

test.each<readonly [Action, string, string]>([
  [stall(2), 'n2 works normally until its next write', 'n2’s disk stalled'],
  [{ type: 'disk', member: 2, syncTime: 200_000 }, 'Each fsync takes 200 ms', 'n2’s disk is slow: 200\u00a0ms per fsync'],
  [{ type: 'clock', member: 1, rate: 2 }, 'a heartbeat every 50 ms', 'n1’s clock runs at ×2'],
  [{ type: 'clock', member: 2, jump: -5 * SECOND }, 'n2’s wall clock jumped by −5 s', 'n2’s wall clock is off by −5\u00a0s'],
])('an idle cluster explains and lists %j until it is undone', (fault, sentence, entry) => {
  const { run, at } = sceneOf();
  const undo = fault.type === 'disk' || fault.type === 'clock' ? undoFault(fault, at(1)) : [];
  actInline(run, fault);
  const frame = at(1000);
  expect(textOf(frame)).toContain(sentence);
  expect(activeFaultsOf(frame).map(({ description }) => formatAction(ENGLISH, description).active)).toEqual([entry]);
  for (const action of undo) actInline(run, action);
  expect(activeFaultsOf(at(2000))).toEqual([]);
});

test('a lease counts down in the seconds of the leader’s clock', () => {
  const lease = { id: '7', ttl: 10, endsAt: 20 * SECOND, rate: 0.5, isExtended: false, keys: [], keyCount: 0 };
  expect(leaseClock(lease, 10 * SECOND)).toEqual({ type: 'running', seconds: 5, share: 0.5 });
});
