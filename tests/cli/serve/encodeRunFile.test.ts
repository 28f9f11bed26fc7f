// A served run that exceeds the limits of a run file is shortened until it fits.
// @module-tag long
import { expect, test } from 'vitest';
import { encodeRun } from '../../../src/cli/serve/encodeRunFile.ts';
import { replayRun } from '../../../src/cli/serve/initialRun.ts';
import { createRecorder, type Recorder } from '../../../src/cli/serve/runRecorder.ts';
import { readRunFile } from '../../../src/runs/index.ts';
import { actInline, advanceInline, type InlineRun, MAX_RUN_TIME, SECOND } from '../../../src/sim/index.ts';
import { newRun, put, send, stateOf } from './keepSupport.ts';

/** 6 MB as JSON: seven of them exceed a run file. */
const ZEROS = '\0'.repeat(1_000_000);

function saveAndRead(recorder: Recorder) {
  const warnings: string[] = [];
  const file = encodeRun(recorder, (warning) => warnings.push(warning));
  const read = readRunFile(file.toString('latin1'));
  if (!read.ok) throw new Error(String(file));
  return { run: read.value.run, warning: warnings.join() };
}

function keysOf(run: InlineRun): string[] {
  return stateOf(run).kv.versions.flatMap(({ kv }) => (kv.version > 0 ? [kv.key] : []));
}

/** A run that was restored from a store with these keys, each set to {@link ZEROS}. */
function largeRun(keys: readonly string[]) {
  const run = newRun();
  for (const key of keys) send(run, put(key, ZEROS));
  return { run, recorder: createRecorder(run, stateOf(run)) };
}

test('a run that fits is saved whole, without a warning', () => {
  const run = newRun();
  const recorder = createRecorder(run);
  recorder.record(send(run, put('a', '1')));
  expect(saveAndRead(recorder)).toMatchObject({ run: { journal: [{ action: { type: 'call' } }] }, warning: '' });
});

test.each([
  ['running', false],
  ['crashed', true],
])('deleted large values are left out, with the member %s', (_, isCrashed) => {
  const { run, recorder } = largeRun([...'1234567']);
  recorder.record(send(run, put('small', 'x')));
  recorder.record(send(run, { type: 'deleteRange', key: '0', rangeEnd: 'a', prevKv: false }));
  if (isCrashed) actInline(run, { type: 'crash', member: 1 });
  recorder.record(advanceInline(run, run.kernel.now + SECOND).actions);
  const { run: savedRun, warning } = saveAndRead(recorder);
  expect(warning).toContain('starts from the current store, compacted');
  expect(savedRun.journal.map(({ action }) => action.type)).toEqual(isCrashed ? ['crash'] : []);
  const again = replayRun({ ...savedRun, journal: [] }, [1]);
  expect([keysOf(again), stateOf(again).kv.revision]).toEqual([['small'], 10]);
});

test('a run of more than a day starts from the current store, with its history', () => {
  const run = newRun();
  const recorder = createRecorder(run);
  for (const value of ['1', '2']) recorder.record(send(run, put('a', value)));
  run.kernel.now += MAX_RUN_TIME;
  const { run: savedRun, warning } = saveAndRead(recorder);
  expect(warning).toMatch(/starts from the current store$/);
  expect(keysOf(replayRun(savedRun, [1]))).toEqual(['a', 'a']);
});

test('a store that does not fit even without its history is refused with the limit', () => {
  const { recorder } = largeRun([...'1234567']);
  expect(encodeRun(recorder, () => expect.unreachable())).toContain(
    'store alone does not fit (a run file has at most 50,000,000 bytes)',
  );
});
