/** The client of the figure worker: superseded searches and failures. */
import { expect, it } from 'vitest';
import { createFigureClient, type FigureOutcome } from '../../src/workers/figureClient.ts';

class FakeWorker {
  onmessage: ((event: { data: unknown }) => void) | null = null;
  isTerminated = false;
  postMessage(): void {}
  terminate(): void {
    this.isTerminated = true;
  }
}

function setUp() {
  const workers: FakeWorker[] = [];
  const outcomes: (readonly [string, FigureOutcome])[] = [];
  const client = createFigureClient(() => {
    workers.push(new FakeWorker());
    return workers.at(-1) as unknown as Worker; // it has what the client uses
  });
  const analyze = (name: string) => client.request({ logs: [[1]] }, (outcome) => outcomes.push([name, outcome]));
  const reply = (worker: number, data: unknown) => workers[worker]?.onmessage?.({ data });
  return { workers, outcomes, analyze, reply };
}

it('ends a superseded search, drops its answer, and reuses an idle worker', () => {
  const { workers, outcomes, analyze, reply } = setUp();
  analyze('first');
  analyze('second');
  reply(0, { possible: false });
  reply(1, { possible: undefined });
  analyze('third');
  expect(outcomes).toEqual([['second', { ok: true, value: { possible: undefined } }]]);
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
});

it('reports a failure, and starts another worker for the next figure', () => {
  const { workers, outcomes, analyze, reply } = setUp();
  const error = { failure: 'figure: not loaded', isMissing: true };
  analyze('first');
  reply(0, error);
  analyze('second');
  expect(outcomes).toEqual([['first', { ok: false, error }]]);
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
});
