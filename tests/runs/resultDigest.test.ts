/**
 * The result digest is independent of how a run is stepped, and changes with any response or stored value.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { utf8Encode } from '../../src/base/index.ts';
import type { SavedRun } from '../../src/runs/index.ts';
import { type Action, SECOND } from '../../src/sim/index.ts';
import { preparedState } from './lectures.ts';
import { play } from './play.ts';

const UNTIL = 20 * SECOND;
const run = preparedState(3);
const digestOf = (other: SavedRun, stride?: number) => play(other, UNTIL, stride).result;

/** Replaces one journal entry. */
function withChangedAction(at: number, change: (action: Action) => Action): SavedRun {
  return { ...run, journal: run.journal.map((entry, i) => (i === at ? { ...entry, action: change(entry.action) } : entry)) };
}

it('is the same in steps of any size', () => {
  expect(digestOf(run, 170_003)).toBe(digestOf(run));
});

it('changes with a stored value, a response or a crash', () => {
  const otherValue = withChangedAction(4, (action) =>
    action.type === 'call' && action.request.type === 'put'
      ? { ...action, request: { ...action.request, value: utf8Encode('3') } }
      : action,
  );
  const onlyRead = withChangedAction(4, (action) =>
    action.type === 'call' ? { ...action, request: { type: 'hashKv', revision: 0 } } : action,
  );
  const otherMember = withChangedAction(5, () => ({ type: 'crash', member: 5 }));
  const digests = [run, otherValue, onlyRead, otherMember].map((each) => digestOf(each));
  expect(new Set(digests).size).toBe(4);
  expect(digests[0]).toMatch(/^1:[0-9a-f]{16}$/);
});

it('does not care how long an answer took', () => {
  const slower = { ...run, scenario: { ...run.scenario, clientLatency: 1_100 } };
  expect(play(slower, UNTIL).trace).not.toBe(play(run, UNTIL).trace);
  expect(digestOf(slower)).toBe(digestOf(run));
});
