/** The coordinator of the search, with workers whose reports the test makes up. */
import { describe, expect, it } from 'vitest';
import { makeViolation } from '../../../src/sim/checkers/violation.ts';
import { type Counterexample, freshScenario, type SearchState, type SearchTask, startCoordinator } from '../../../src/sim/index.ts';

const withActions = (length: number): Counterexample => ({
  scenario: freshScenario(3, 1),
  journal: Array.from({ length }, (_, order) => ({ at: 1, order, action: { type: 'crash', member: 1 } })),
  violation: makeViolation('threw', 1, { members: [1] }),
});

function start() {
  const tasks: SearchTask[] = [];
  const states: SearchState[] = [];
  const post = (task: SearchTask) => void tasks.push(task);
  const coordinator = startCoordinator({ unsafe: [], seed: 1 }, [post, post], (state) => states.push(state));
  const endBatch = (worker: number, found?: number) =>
    coordinator.receive(worker, {
      type: 'batch',
      tries: 10,
      duration: 5,
      find: found === undefined ? undefined : { found, counterexample: withActions(9) },
    });
  return { tasks, states, coordinator, endBatch };
}

describe('the coordinator', () => {
  it('shrinks the lowest try that succeeds, even if a later one is reported first', () => {
    const { tasks, states, endBatch } = start();
    endBatch(1);
    endBatch(1, 30);
    expect(tasks).toMatchObject([{ first: 1 }, { first: 11 }, { first: 21 }]);
    expect(states.at(-1)).toMatchObject({ phase: 'searching', tries: 20 });
    endBatch(0, 7);
    expect(tasks.slice(3)).toMatchObject([{ type: 'shrink', found: 7 }]);
  });

  it('ends after a stop, once the running batches have ended', () => {
    const { tasks, states, coordinator, endBatch } = start();
    coordinator.stop();
    endBatch(0);
    endBatch(1);
    expect(tasks).toHaveLength(2);
    expect(states).toEqual([
      { phase: 'searching', tries: 10, duration: 5 },
      { phase: 'notFound', tries: 20, duration: 10 },
    ]);
  });

  it('keeps a counterexample that is found after a stop', () => {
    const { states, coordinator, endBatch } = start();
    coordinator.stop();
    endBatch(1, 12);
    endBatch(0);
    expect(states.at(-1)).toMatchObject({ phase: 'shrinking', triesUntilFound: 12 });
  });

  it('finishes without a worker that never reports', () => {
    const { states, coordinator, endBatch } = start();
    endBatch(1);
    coordinator.finish();
    expect(states.at(-1)).toEqual({ phase: 'notFound', tries: 10, duration: 5 });
  });

  it('finishes with a counterexample that waits for a lower batch', () => {
    const { states, coordinator, endBatch } = start();
    endBatch(1, 12);
    coordinator.finish();
    expect(states.at(-1)).toMatchObject({ phase: 'found', found: 12, counterexample: withActions(9), isShrunk: false });
  });

  it('finishes with the best counterexample so far while it shrinks', () => {
    const { states, coordinator, endBatch } = start();
    endBatch(1, 12);
    endBatch(0);
    coordinator.receive(0, { type: 'shrinking', counterexample: withActions(4) });
    coordinator.finish();
    expect(states.at(-1)).toMatchObject({ phase: 'found', counterexample: withActions(4), isShrunk: false });
  });
});
