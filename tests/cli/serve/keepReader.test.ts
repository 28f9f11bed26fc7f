// Reading keep files of both versions: torn, damaged, converted by an editor, and randomly mutated.
// @module-tag long
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readKeepFile } from '../../../src/cli/serve/keepReader.ts';
import { FileError } from '../../../src/cli/serve/outputFiles.ts';
import { startServer } from '../../../src/cli/serve/server.ts';
import { raftEntryAt } from '../../../src/engine/raft/index.ts';
import { diskRecords } from '../../../src/sim/environment/disk.ts';
import { scaled } from '../../scale.ts';
import { memberOf, newRun, persistedRun, put, send, stateOf, temporaryFolders } from './keepSupport.ts';

const path = join(temporaryFolders()(), 'kept');
const KEYS = ['old', 'k1', 'k2', 'k3'];

/** Both versions have the key `old` in a snapshot, and end with one line for each other key. Files are strings of bytes. */
function version2(): string {
  const run = newRun();
  send(run, put('old', 'value'));
  const { write } = persistedRun(path, run);
  for (const key of KEYS.slice(1)) write(put(key, 'value'));
  return readFileSync(path, 'latin1');
}

/** @param isRestored as written by a server that had started from a keep file; else the log starts at index 1 */
function version1(isRestored: boolean): string {
  let run = newRun();
  send(run, put('old', 'value'));
  if (isRestored) run = newRun(1, stateOf(run));
  const snapshots = run.kernel.members.flatMap(({ disk }) => diskRecords(disk)).filter((record) => record.type === 'snapshot');
  const records: object[] = [{ format: 'etcdscope kept 1', scenario: run.kernel.scenario }, ...snapshots];
  let index = snapshots[0]?.snapshot.index ?? 0;
  const flush = () => {
    const { raft, appliedIndex } = memberOf(run);
    records.push({ type: 'entries', entries: Array.from({ length: appliedIndex - index }, () => raftEntryAt(raft, ++index)) });
  };
  flush();
  for (const key of KEYS.slice(1)) {
    send(run, put(key, 'value'));
    flush();
  }
  return Buffer.from(records.map((record) => `${JSON.stringify(record)}\n`).join('')).toString('latin1');
}

const V2 = version2();
const V1 = version1(false);
const V1_RESTORED = version1(true);
const FILES = [
  { name: 'version 2', file: V2 },
  { name: 'version 1', file: V1 },
  { name: 'version 1 with a snapshot', file: V1_RESTORED },
];

function open(file: string): { keys?: string[] | undefined; values?: string[] | undefined; warning?: string; error?: string } {
  writeFileSync(path, file, 'latin1');
  let warning = '';
  try {
    const versions = readKeepFile(path, (message) => (warning += message.slice(path.length)))?.kv.versions;
    return { keys: versions?.map(({ kv }) => kv.key), values: versions?.map(({ kv }) => kv.value), warning };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    expect(error.message).toMatch(/^.*line \d+.*; the file was not changed$/);
    return { error: error.message.slice(path.length) };
  }
}

const WHOLE = { keys: KEYS, values: KEYS.map(() => 'value'), warning: '' };
const linesOf = (file: string) => file.split(/(?<=\n)/);

describe.each(FILES)('$name', ({ file }) => {
  const lines = linesOf(file);
  const last = lines.length;

  test.each([
    ['as written', file],
    ['with CRLF', file.replaceAll('\n', '\r\n')],
    ['with a BOM', `\xef\xbb\xbf${file}`],
    ['with an empty line at the end', `${file}\n`],
  ])('opens whole %s', (_, saved) => expect(open(saved)).toEqual(WHOLE));

  test('in UTF-16 is refused by that name', () => {
    expect(open(`\xff\xfe${Buffer.from(file, 'utf16le').toString('latin1')}`).error).toContain('UTF-16');
  });

  test.each([2, 20, 60])('without its last %i bytes drops the torn record with a warning', (count) => {
    const warning = expect.stringContaining(`line ${last} is incomplete`);
    expect(open(file.slice(0, -count))).toMatchObject({ keys: KEYS.slice(0, -1), warning });
  });

  test.each(['{"ty', '\0\0\0\0', '\r'])('drops a tail of %j with a warning', (tail) => {
    expect(open(file + tail)).toEqual({ ...WHOLE, warning: `: line ${last + 1} is incomplete and was dropped` });
  });

  test('uses a last record that lacks only its newline', () => {
    expect(open(file.slice(0, -1))).toEqual({ ...WHOLE, warning: expect.stringContaining('no newline') });
  });

  test.each([
    ['a removed line', lines.toSpliced(-2, 1), last - 1],
    ['a duplicated line', lines.toSpliced(-1, 0, lines.at(-2) ?? ''), last],
    ['a duplicated last line', [...lines, lines.at(-1)], last + 1],
    ['swapped lines', [...lines.slice(0, -2), lines.at(-1), lines.at(-2)], last - 1],
    ['an inserted line', lines.toSpliced(1, 0, 'null\n'), 2],
    ['a shortened last line', [file.slice(0, -9), '\n'], last],
    ['a damaged last newline', [file.slice(0, -1), 'x'], last],
    ['a cut in the header', [file.slice(0, 40)], 1],
    ['a missing header', lines.slice(1), 1],
    ['an unknown version', [file.replace(/kept \d/, 'kept 9')], 1],
  ])('is refused with the line of %s', (_, parts, line) =>
    expect(open(parts.join('')).error).toMatch(new RegExp(`line ${line}\\b`)),
  );

  test('is migrated by a start, and left untouched by a start that finds damage', async () => {
    const start = () => startServer({ members: 1, port: 0, seed: 1, keep: path });
    const damaged = lines.toSpliced(-2, 1).join('');
    writeFileSync(path, damaged, 'latin1');
    await expect(start()).rejects.toThrow(FileError);
    expect(readFileSync(path, 'latin1')).toBe(damaged);
    writeFileSync(path, file, 'latin1');
    await (await start()).close();
    const migrated = readFileSync(path, 'latin1');
    expect(migrated).toMatch(/^\{"format":"etcdscope kept 2"/);
    expect(open(migrated)).toEqual(WHOLE);
  });

  test('randomly mutated is opened or refused; with checksums, it never yields a wrong store silently', async () => {
    const text = fc.oneof(
      fc.string({ unit: 'binary-ascii', maxLength: 3 }),
      fc.constantFrom('\n', '\xff', 'null', '-1', '1e99', '[]'),
    );
    const edit = fc.tuple(fc.noBias(fc.nat(file.length)), fc.nat(200), text);
    await fc.assert(
      fc.property(fc.array(edit, { minLength: 1, maxLength: 2 }), (edits) => {
        const opened = open(edits.reduce((rest, [at, cut, added]) => rest.slice(0, at) + added + rest.slice(at + cut), file));
        if (file !== V2 || opened.keys === undefined) return;
        expect(opened.keys).toEqual(opened.warning === '' ? KEYS : KEYS.slice(0, opened.keys.length));
        expect(opened.values).toEqual(opened.keys.map(() => 'value'));
      }),
      { numRuns: scaled(200) },
    );
  });
});

test('an empty file is a new store', () => expect(open('')).toEqual({ warning: '' }));

test.each(['hello', '{"format":"etcdscope run 1"}\n', '\0\0\0'])('%j is not a keep file', (file) => {
  expect(open(file).error).toContain('is not what --keep writes');
});

describe('version 2', () => {
  const snapshotEnd = linesOf(V2).slice(0, 3).join('').length - 1;

  test('cut at any byte is refused inside the snapshot, and opens with a warning after it', () => {
    for (let size = 1; size < V2.length; size++) {
      const { keys, warning, error } = open(V2.slice(0, size));
      const records = V2.slice(snapshotEnd, size).split('"}').length;
      if (size < snapshotEnd) expect(error, `${size} bytes`).toBeDefined();
      else expect({ keys, warning }).toEqual({ keys: KEYS.slice(0, records), warning: expect.stringContaining('line') });
    }
  });

  test('with any one byte changed is refused with that line', () => {
    for (let at = 0; at < V2.length; at++) {
      const changed = V2.slice(0, at) + String.fromCharCode(V2.charCodeAt(at) ^ 1) + V2.slice(at + 1);
      expect(open(changed).error, `byte ${at}`).toMatch(new RegExp(`line ${V2.slice(0, at).split('\n').length}\\b`));
    }
  });

  test('cut between lines says how many records are lost', () => {
    expect(open(linesOf(V2).slice(0, -2).join('')).warning).toBe(
      ': line 5 is missing: the file was cut short, and its last 2 records are lost',
    );
  });
});

test.each([
  ['a longer value', V1.replace('value', 'values'), 2],
  ['a byte that is not UTF-8', V1.replace('value', 'valu\xff'), 2],
  ['a wrong length in a request', V1.replace('\\u0005value', '\\u0055value'), 2],
  ['an impossible scenario', V1.replace('"members":1', '"members":0'), 1],
  ['a torn snapshot', V1_RESTORED.slice(0, V1_RESTORED.indexOf('\n') + 100), 2],
  ['a snapshot with a wrong revision', V1_RESTORED.replace('"revision":2', '"revision":3'), 2],
])('version 1 with %s is refused', (_, file, line) => expect(open(file).error).toContain(`line ${line}:`));
