/** Input files beyond our limits are refused at once, with the limit. */
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, assert, expect, test } from 'vitest';
import { readLessonForRunFiles, toReadableRunFile } from '../../src/cli/lesson/runFileLimits.ts';
import { readRun } from '../../src/cli/shared/readRunFile.ts';
import { compile } from '../../src/compiler/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'limits-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function lessonWith(captionCount: number): string {
  const path = join(folder, `${captionCount}.yaml`);
  writeFileSync(path, `title: t\nsteps:\n${'  - say: x\n'.repeat(captionCount)}`);
  return path;
}

test('a file of 3 GB is not read', () => {
  const sparse = join(folder, 'large');
  writeFileSync(sparse, '');
  truncateSync(sparse, 3e9);
  expect(() => readRun(sparse, 'trace')).toThrow('the limit is 50,000,000 bytes');
  expect(() => readLessonForRunFiles(sparse)).toThrow('larger than 1 MB');
});

test('a scene has at most 1,000 captions', () => {
  expect(readLessonForRunFiles(lessonWith(1_000)).scenes).toHaveLength(1);
  expect(() => readLessonForRunFiles(lessonWith(1_001))).toThrow(/:1003:.*at most 1,000 say and ask steps/s);
});

test('a run file that could not be read back is refused', async () => {
  const [run] = (await compile(readLessonForRunFiles(lessonWith(1)))).scenes;
  assert(run !== undefined);
  expect(toReadableRunFile(run, 'out')).toContain('etcdscope run');
  expect(() => toReadableRunFile({ ...run, title: 'x'.repeat(201) }, 'out')).toThrow(/^cannot write out: .*200/);
});
