// The live page's watch, against a scripted cluster: it resumes at its next revision and reports missed and compacted events.
import { expect, test } from 'vitest';
import type { ConsoleTarget, StreamEvent, TargetStream } from '../../../../src/console/index.ts';
import { startResumingWatch, type WatchState } from '../../../../src/ui/pages/live/resumingWatch.ts';

const HEADER = { clusterId: '1', memberId: '1', raftTerm: 2 } as const;

/** A fake cluster whose responses the test scripts. */
function scripted() {
  const streams: { stream: TargetStream; emit: (event: StreamEvent) => void }[] = [];
  const sleepers: (() => void)[] = [];
  const target = {
    openStream(stream: TargetStream, emit: (event: StreamEvent) => void) {
      const entry = { stream, emit };
      streams.push(entry);
      const cancel = () => {
        entry.emit = () => undefined;
      };
      return { id: streams.length, cancel };
    },
    sleep(_duration: number, wake: () => void) {
      sleepers.push(wake);
      return { id: undefined, cancel: () => void sleepers.splice(sleepers.indexOf(wake), 1) };
    },
  } as unknown as ConsoleTarget; // it is asked for nothing else
  return { target, streams, sleepers };
}

function message(revision: number, part: object, ...changed: readonly number[]): StreamEvent {
  const events = changed.map((modRevision) => ({
    type: 'put',
    kv: { key: 'a', value: `v${modRevision}`, modRevision, createRevision: 2, version: 1, lease: '' },
    prevKv: undefined,
  }));
  const response = { type: 'watch', created: false, canceled: false, cancelReason: '', compactRevision: 0 };
  // The fields are those that etcd sends.
  return { type: 'message', response: { ...response, header: { ...HEADER, revision }, events, ...part } } as unknown as StreamEvent;
}

test('a watch resumes at its next revision and lists the missed events after the gap', () => {
  const { target, streams, sleepers } = scripted();
  let now = 1_000;
  let seen: WatchState | undefined;
  const end = startResumingWatch(
    target,
    ['m1:2379'],
    { key: 'a', rangeEnd: '' },
    () => now,
    (watching) => {
      seen = watching;
    },
  );
  const emit = (event: StreamEvent) => streams.at(-1)?.emit(event);
  emit(message(7, { created: true }));
  emit(message(8, {}, 8));
  emit({ type: 'end', error: { code: 'connectionLost' } });
  expect(seen).toMatchObject({ state: 'reconnecting', items: [{ revision: 8 }, { kind: 'gap', from: 1_000, to: undefined }] });
  now = 5_000;
  sleepers.shift()?.();
  expect(streams.at(-1)?.stream.request).toMatchObject({ startRevision: 9 });
  // One more attempt fails before the watch reconnects.
  emit({ type: 'end', error: { code: 'connectionRefused' } });
  sleepers.shift()?.();
  emit(message(12, { created: true }));
  emit(message(12, {}, 10, 12));
  emit(message(13, {}, 13));
  expect(seen?.state).toBe('open');
  expect(seen?.items).toMatchObject([
    { revision: 8 },
    { kind: 'gap', from: 1_000, to: 5_000, missed: 2, compacted: 0 },
    { revision: 10 },
    { revision: 12 },
    { revision: 13 },
  ]);
  end();
  const streamCount = streams.length;
  emit({ type: 'end', error: undefined });
  expect([streams.length, sleepers.length]).toEqual([streamCount, 0]);
});

test('events compacted during a gap are reported as lost', () => {
  const { target, streams, sleepers } = scripted();
  let seen: WatchState | undefined;
  startResumingWatch(
    target,
    ['m1:2379'],
    { key: 'a', rangeEnd: '' },
    () => 0,
    (watching) => {
      seen = watching;
    },
  );
  const emit = (event: StreamEvent) => streams.at(-1)?.emit(event);
  emit(message(7, { created: true }));
  emit({ type: 'end', error: { code: 'connectionLost' } });
  sleepers.shift()?.();
  emit(message(40, { created: true }));
  emit(message(40, { canceled: true, compactRevision: 30 }));
  expect(streams.at(-1)?.stream.request).toMatchObject({ startRevision: 30 });
  emit(message(40, { created: true }));
  emit(message(40, {}, 35));
  expect(seen).toMatchObject({ state: 'open', items: [{ kind: 'gap', missed: 1, compacted: 30 }, { revision: 35 }] });
  emit(message(41, { canceled: true, cancelReason: 'etcdserver: permission denied' }));
  expect(seen).toMatchObject({ state: 'cancelled', reason: 'etcdserver: permission denied' });
});
