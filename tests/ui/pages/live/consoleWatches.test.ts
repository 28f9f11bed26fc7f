// A watch opened in the live console is listed until it ends, whether the client or the server ends it.
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { type ConsoleTarget, defaultWatch, type StreamEvent } from '../../../../src/console/index.ts';
import { type ConsoleWatch, trackWatches } from '../../../../src/ui/pages/live/consoleWatches.ts';

test('a console watch is listed while it is open', () => {
  const listeners: ((event: StreamEvent) => void)[] = [];
  const target = {
    openStream(_: unknown, onEvent: (event: StreamEvent) => void) {
      listeners.push(onEvent);
      return { id: undefined, cancel() {} };
    },
  } as unknown as ConsoleTarget; // it is asked for nothing else
  const open = createStore<readonly ConsoleWatch[]>()(() => []);
  const tracked = trackWatches(target, open);
  const watch = (key: string, rangeEnd: string) =>
    tracked.openStream(
      { endpoints: [], request: defaultWatch(key, rangeEnd, 0), requireLeader: true, token: undefined },
      () => undefined,
    );
  const [first] = [watch('a', ''), watch('a', 'b'), watch('a', '\0'), watch('a', 'c'), watch('\0', '\0')];
  const listed = () => open.getState().map(({ text }) => text);
  expect(listed()).toEqual(['a', 'a --prefix', 'a --from-key', 'a c', '--prefix']);
  first.cancel();
  for (const onEvent of listeners.slice(2)) onEvent({ type: 'end', error: undefined });
  expect(listed()).toEqual(['a --prefix']);
});
