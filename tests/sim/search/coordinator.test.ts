/** The coordinator of the search, with workers whose reports the test makes up. */
import { describe, expect, it } from 'vitest';
import { type SearchState, type SearchTask, startCoordinator } from '../../../src/sim/index.ts';

function start() {
  const tasks: SearchTask[] = [];
  const states: SearchState[] = [];
  const post = (task: SearchTask) => void tasks.push(task);
  const coordinator = startCoordinator({ unsafe: [], seed: 1 }, [post, post], (state) => states.push(state));
  const endBatch = (worker: number, found?: number) =>
    coordinator.receive(worker, { type: 'batch', tries: 10, duration: 5, found });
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
    expect(states.at(-1)).toMatchObject({ phase: 'shrinking', found: 12 });
  });
});
