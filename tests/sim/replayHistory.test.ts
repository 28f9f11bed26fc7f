/**
 * The history replays a run next to the live one, and reports any member's state at any time, even if it is down.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { type FaultKind, planRun } from '../../src/cli/sim/randomPlan.ts';
import {
  advanceInline,
  createHistory,
  createInlineRun,
  digestsAt,
  digestsInline,
  memberAt,
  replayHistory,
  SECOND,
  type SimTime,
  traceDigest,
} from '../../src/sim/index.ts';

const plan = planRun({
  seed: 11,
  members: 3,
  duration: 40 * SECOND,
  faults: new Set<FaultKind>(['crash', 'partition', 'pause']),
  clients: 3,
  rate: 8,
});
const END = 42 * SECOND;

test('matches the live run at every time', () => {
  const live = createInlineRun(plan.scenario, { journal: plan.journal });
  const history = createHistory(plan.scenario);
  const crash = plan.journal.find(({ action }) => action.type === 'crash');
  const crashedAt = crash?.at ?? 0;
  expect(crashedAt).toBeGreaterThan(2 * SECOND);
  const moments = [1, 2 * SECOND, crashedAt, crashedAt + 1, 10 * SECOND, 10 * SECOND + 1, 29_999_999, 40 * SECOND, END];
  const seen = new Map<SimTime, string[]>();
  let followed = 0;
  for (const moment of moments.sort((a, b) => a - b)) {
    advanceInline(live, moment);
    seen.set(moment, digestsInline(live));
    const entries = plan.journal.filter(({ at }) => at < moment).slice(followed);
    followed += entries.length;
    expect(replayHistory(history, entries, moment)).toBe(traceDigest(live.kernel.hash));
  }
  for (const moment of [...moments].reverse()) expect(digestsAt(history, moment)).toEqual(seen.get(moment));
  // Queries have no side effects.
  expect(traceDigest(history.run.kernel.hash)).toBe(traceDigest(live.kernel.hash));
  expect(digestsInline(history.run)).toEqual(digestsInline(live));
});

test('reports a member’s state before its crash', () => {
  const history = createHistory(plan.scenario);
  replayHistory(history, plan.journal, END);
  const crash = plan.journal.find(({ action, at }) => action.type === 'crash' && at > 8 * SECOND);
  if (crash?.action.type !== 'crash') throw new Error('the plan has a crash');
  const { member } = crash.action;
  const before = memberAt(history, member, crash.at);
  expect(before.isUp).toBe(true);
  expect(before.revision).toBeGreaterThan(1);
  expect(before.pairs.length).toBeGreaterThan(0);
  expect(before.digest).toBe(digestsAt(history, crash.at)[member - 1]);
  const after = memberAt(history, member, crash.at + 1);
  expect(after).toEqual({ isUp: false, revision: 0, pairs: [], digest: '' });
});
