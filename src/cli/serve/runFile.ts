/** Fits a served run into the limits of a run file, dropping the oldest requests first and then the store's history. */
import { compact, compactStep, restoreKv, snapshotKv } from '../../engine/kv/index.ts';
import { encodeSnapshotFile, type StateSnapshot } from '../../engine/server/index.ts';
import { ENGLISH, sayRunRefusal } from '../../i18n/index.ts';
import { MOST_FILE_BYTES, toRunFile } from '../../runs/index.ts';
import { SECOND } from '../../sim/index.ts';
import type { Recorder, Recording } from './recorder.ts';

const TITLE = 'etcdscope serve';

/** Whether the store alone exceeds a run file. Its JSON may then also exceed V8's longest string, so this encodes one version at a time. */
export function exceedsRunFile(state: StateSnapshot): boolean {
  let size = 0;
  return state.kv.versions.some((version) => {
    size += JSON.stringify(version).length;
    return size > MOST_FILE_BYTES;
  });
}

/**
 * @param warn called with a sentence on what was left out, if the recording did not fit
 * @returns the file's bytes, or the reason why there is none
 */
export function encodeRun(recorder: Recorder, warn: (message: string) => void): Buffer | string {
  let firstReason: string | undefined;
  for (const [recording, start] of candidates(recorder)) {
    const file = encodeRecording(recording);
    if (typeof file === 'string') firstReason ??= file;
    else {
      if (firstReason !== undefined)
        warn(`the whole run does not fit a run file (${firstReason}): the saved run starts from ${start}`);
      return file;
    }
  }
  return `the store does not fit a run file of ${MOST_FILE_BYTES.toLocaleString('en')} bytes, even without its history; --keep has no such limit`;
}

/** From the most complete to the smallest, each with a description of where it starts. */
function* candidates(recorder: Recorder): Generator<readonly [Recording, string]> {
  for (const recording of recorder.recordings()) yield [recording, `the store at ${Math.floor(recording.from / SECOND)} s`];
  const current = recorder.current();
  if (current?.state === undefined) return;
  yield [current, 'the current store'];
  yield [{ ...current, state: withoutHistory(current.state) }, 'the current store, compacted to its last revision'];
}

function encodeRecording({ state, scenario, journal, end }: Recording): Buffer | string {
  if (state !== undefined && exceedsRunFile(state)) return 'the store that it starts from is too large';
  // Preset logs and a revision bump describe the original start, not a later store.
  const { logs: _logs, restoreOptions: _restoreOptions, ...restartable } = scenario;
  const file = toRunFile({
    title: TITLE,
    scenario: state === undefined ? scenario : { ...restartable, snapshot: encodeSnapshotFile(state) },
    journal,
    end,
    place: { at: end, isPlaying: false },
    consoles: { tabs: [], front: 0 },
    marks: [],
    digests: [],
  });
  if (file.ok) return Buffer.from(file.value, 'latin1');
  const { why, where } = sayRunRefusal(ENGLISH, file.error);
  return [where, why].filter((part) => part !== '').join(': ');
}

function withoutHistory(state: StateSnapshot): StateSnapshot {
  const kv = restoreKv(state.kv);
  compact(kv, kv.revision); // fails only if the store is already compacted to there
  while (kv.compactions.length > 0) compactStep(kv, Number.POSITIVE_INFINITY);
  return { ...state, kv: snapshotKv(kv) };
}
