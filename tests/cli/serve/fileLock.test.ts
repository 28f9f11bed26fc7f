// The lock of a keep file: one process at a time, and lock files of dead processes are ignored. The processes are simulated.
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { acquireFileLock } from '../../../src/cli/serve/fileLock.ts';

let folder: string;
/** The start time of each live process. */
let startTimes: Map<number, string>;
const lockAs = (pid: number, name = 'kept') => acquireFileLock(join(folder, name), pid, (other) => startTimes.get(other));

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'etcdscope-claim-'));
  startTimes = new Map([
    [11, '100'],
    [12, '200'],
  ]);
});

afterEach(() => rmSync(folder, { recursive: true }));

test('a second process is refused with the id of the first, until that one releases the lock', () => {
  const release = lockAs(11);
  expect(() => lockAs(12)).toThrow(`${join(folder, 'kept')} is kept by process 11 `);
  expect(() => lockAs(11)).toThrow('process 11 ');
  lockAs(12, 'another')();
  release();
  lockAs(12)();
  expect(readdirSync(folder)).toEqual([]);
});

test.each([
  ['is dead', undefined],
  ['is dead, and whose id was reused,', '300'],
])('a process that %s holds no lock', (_, startTime) => {
  lockAs(11);
  startTimes.delete(11);
  if (startTime !== undefined) startTimes.set(11, startTime);
  lockAs(12)();
  expect(readdirSync(folder)).toEqual([]);
});
