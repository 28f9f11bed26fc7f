/**
 * Encodes a served run as a run file. A run that exceeds the file's limits is replaced by one that starts from the current store.
 */
import { isUtf8 } from 'node:buffer';
import { compact, compactStep, restoreKv, snapshotKv } from '../../engine/kv/index.ts';
import { encodeSnapshotFile, type StateSnapshot } from '../../engine/server/index.ts';
import { ENGLISH, formatRunReadError } from '../../i18n/index.ts';
import { MAX_FILE_BYTES, toRunFile } from '../../runs/index.ts';
import type { Recorder, ServedRecording } from './runRecorder.ts';

const TITLE = 'etcdscope serve';
/** A larger store is saved without its history: encoding takes seconds, and a supervisor kills a process that is slow to exit. */
const MAX_HISTORY_BYTES = 10_000_000;
const BASE64_RATIO = 4 / 3;
const TOO_LARGE = `a run file has at most ${MAX_FILE_BYTES.toLocaleString('en')} bytes`;

/** Whether the store alone exceeds a run file. Its JSON may then also exceed V8's longest string. */
export function exceedsRunFile(state: StateSnapshot): boolean {
  return storeExceeds(state, MAX_FILE_BYTES);
}

/**
 * @param warn called with a sentence on what was left out, if the recording did not fit
 * @returns the file's bytes, or the reason why there is none
 */
export function encodeRun(recorder: Recorder, warn: (message: string) => void): Buffer | string {
  const whole = encodeRecording(recorder.recording());
  if (typeof whole !== 'string') return whole;
  const current = recorder.current();
  if (current?.state === undefined) return whole;
  const isCompacted = storeExceeds(current.state, MAX_HISTORY_BYTES);
  const file = encodeRecording(isCompacted ? { ...current, state: withoutHistory(current.state) } : current);
  if (typeof file === 'string') return `even the current store alone does not fit (${file}); --keep has no such limit`;
  const start = isCompacted ? 'the current store, compacted to its last revision' : 'the current store';
  warn(`the whole run does not fit (${whole}): the saved run starts from ${start}`);
  return file;
}

function encodeRecording({ state, scenario, journal, end }: ServedRecording): Buffer | string {
  // An estimate from below saves the seconds that it takes to encode a file that is then refused.
  const remaining =
    MAX_FILE_BYTES - stringsSize(journal.map(({ action }) => (action.type === 'call' ? action.request : undefined)));
  if (remaining < 0 || (state !== undefined && storeExceeds(state, remaining))) return TOO_LARGE;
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
  const { why, where } = formatRunReadError(ENGLISH, file.error);
  return [where, why].filter((part) => part !== '').join(': ');
}

/** A run file holds a store as JSON in base64. This measures one version at a time, and stops at the limit. */
function storeExceeds(state: StateSnapshot, limit: number): boolean {
  let size = 0;
  return state.kv.versions.some((version) => {
    size += Buffer.byteLength(JSON.stringify(version)) * BASE64_RATIO;
    return size > limit;
  });
}

/** Bytes that the byte strings in a value take in a run file: as JSON text if they are UTF-8, else in base64. */
function stringsSize(value: unknown): number {
  if (typeof value === 'string')
    return isUtf8(Buffer.from(value, 'latin1')) ? JSON.stringify(value).length : value.length * BASE64_RATIO;
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce((sum: number, field) => sum + stringsSize(field), 0);
}

function withoutHistory(state: StateSnapshot): StateSnapshot {
  const kv = restoreKv(state.kv);
  compact(kv, kv.revision); // fails only if the store is already compacted to there
  while (kv.compactions.length > 0) compactStep(kv, Number.POSITIVE_INFINITY);
  return { ...state, kv: snapshotKv(kv) };
}
