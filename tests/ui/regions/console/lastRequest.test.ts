/** Which request the Go code dialog shows: the active session's latest, up to the playhead. */
import { expect, it } from 'vitest';
import { type Call, lastRequest } from '../../../../src/ui/regions/console/lastRequest.ts';
import type { JournalEntry } from '../../../../src/workers/index.ts';
import { freshRunSetup } from '../../../../src/workers/shared/runSetup.ts';

const [example] = freshRunSetup(3, 1)
  .journal.map(({ action }) => action)
  .filter((action) => action.type === 'call');

function callEntry(at: number, client: number, text: string): JournalEntry {
  return { at, order: at, action: { ...(example as Call), client, text } }; // the opening scenario has puts
}

/** A fake run at `playhead`, with its queued actions. */
function runAt(playhead: number, waiting: readonly JournalEntry[] = []) {
  const journal = [callEntry(10, 1, 'put a 1'), callEntry(20, 2, 'get a'), callEntry(30, 90, ''), callEntry(40, 1, 'del a')];
  const state = { atLive: waiting.length > 0 } as ReturnType<Parameters<typeof lastRequest>[0]['state']>; // only atLive is read
  return {
    journal: () => journal,
    pendingActions: () => waiting.map(({ action }) => action),
    playhead: () => playhead,
    state: () => state,
  };
}

it('is the last request of the active session up to the playhead', () => {
  expect(lastRequest(runAt(50), 1)?.text).toBe('del a');
  expect(lastRequest(runAt(39), 1)?.text).toBe('put a 1');
  expect(lastRequest(runAt(50, [callEntry(50, 1, 'get b')]), 1)?.text).toBe('get b');
});

it('falls back to any session, but never to a lookup by the page', () => {
  expect(lastRequest(runAt(35), 3)?.text).toBe('get a');
  expect(lastRequest(runAt(5), 1)).toBeUndefined();
});
