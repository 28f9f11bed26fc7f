/**
 * The write queue retries failed batches until the store matches the latest writes.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { beforeEach, expect, it, vi } from 'vitest';
import { createWriteQueue } from '../../../src/ui/persistence/writeQueue.ts';
import { scaled } from '../../scale.ts';

beforeEach(() => void vi.useFakeTimers());

it('commits the latest value of every key, whichever attempts fail', async () => {
  const write = fc.record({ key: fc.constantFrom('a', 'b'), value: fc.option(fc.nat(), { nil: undefined }), waitMs: fc.nat(500) });
  const property = fc.property(fc.array(write), fc.array(fc.boolean()), async (writes, failures) => {
    const stored = new Map<string, number | undefined>();
    const expected = new Map<string, number | undefined>();
    const attempts = failures.values();
    const queue = createWriteQueue<number>(
      async (batch) => {
        await new Promise((resolve) => setTimeout(resolve, 200));
        if (attempts.next().value) throw new Error('disk full');
        for (const [key, value] of batch) stored.set(key, value);
      },
      () => undefined,
    );
    for (const { key, value, waitMs } of writes) {
      queue.write(key, value);
      expected.set(key, value);
      await vi.advanceTimersByTimeAsync(waitMs);
    }
    await vi.runAllTimersAsync();
    expect(stored).toEqual(expected);
    expect(queue.pending.size).toBe(0);
  });
  await fc.assert(property, { numRuns: scaled(40) });
});
