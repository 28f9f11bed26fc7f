/**
 * The part of `sim --claims` that compares command results with the checkers' model.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { checkResults } from '../../../src/cli/sim/claims/checkResults.ts';
import { drawPlan } from '../../../src/cli/sim/claims/moments.ts';
import { freshScenario } from '../../../src/sim/index.ts';
import { type CommandResult, resultOf } from '../../../src/view/index.ts';
import { seedsOf } from '../../scale.ts';

/** The first has a waiter for a lock. The second has stale reads, failed writes that took effect, and a watch that is behind. */
const LOCK_PLAN = { scenario: freshScenario(3, 1), disturbances: ['isolate', 'partition'] };
const PLAN = drawPlan(502);

it('no result is false', () => {
  const plans = [LOCK_PLAN, PLAN, ...seedsOf(1).map((seed) => drawPlan(seed))];
  expect(plans.flatMap((plan) => checkResults(plan).falseResults)).toEqual([]);
});

it.each([
  [20, 'a put is applied and then raises the NOSPACE alarm'],
  [26, 'a waiter finds its key gone after the wait'],
  [46, 'a holder finds its key gone when it reads it back'],
  [212, 'the applied indexes fall below the deletion of a lock’s key'],
  [413, 'a keep-alive is answered after its client has given up'],
  [837, 'a put is answered before its entry is committed'],
  [4399, 'a call has a second entry after its response'],
  [991065, 'wipes have lost a committed write that a get then misses'],
  [991088, 'keep-alives are answered on a stream that has failed'],
  [992141, 'a get begins before a forced new cluster has a leader'],
  [992953, 'a retried call has entries in an old and a forced new cluster'],
  [992978, 'a keep-alive leaves just after the deadline, and is answered much later'],
])('no result is false in seed %i, where %s', (seed) => {
  expect(checkResults(drawPlan(seed)).falseResults).toEqual([]);
});

it.each<[string, (result: CommandResult) => CommandResult]>([
  ['revision', (result) => (result.type === 'put' ? { ...result, revision: result.revision + 1 } : result)],
  ['version', (result) => (result.type === 'put' ? { ...result, version: 1 } : result)],
  ['count', (result) => (result.type === 'delete' ? { ...result, count: 0 } : result)],
  ['notStale', (result) => (result.type === 'get' ? { ...result, stale: undefined } : result)],
  ['tookEffect', (result) => (result.type === 'failed' ? { ...result, revision: result.revision + 1 } : result)],
  ['noEffect', (result) => (result.type === 'failed' ? { ...result, effect: 'none' } : result)],
  [
    'holder',
    (result) =>
      result.type === 'lock' && result.status.state === 'waiting'
        ? { ...result, status: { ...result.status, holder: { client: result.client + 10, key: '' } } }
        : result,
  ],
  ['watchBehind', (result) => (result.type === 'watchBehind' ? { ...result, revision: result.revision - 1 } : result)],
])('catches a planted error in %s', (kind, falsify) => {
  const { falseResults } = checkResults(kind === 'holder' ? LOCK_PLAN : PLAN, (frame, call) => {
    const result = resultOf(frame, call);
    return result && falsify(result);
  });
  expect(new Set(falseResults.map(({ fact }) => fact))).toEqual(new Set([kind]));
});
