// An unwritable path is refused at startup. If it becomes unwritable later, the run is saved elsewhere.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { saveRun } from '../../../src/cli/serve/outputFiles.ts';
import { runCli } from '../support.ts';

const folder = mkdtempSync(join(tmpdir(), 'etcdscope-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(['save', 'keep'])('--%s into a missing folder is refused before anything runs', { tags: 'long' }, (option) => {
  const path = join(folder, 'no', 'file');
  const { code, stdout, stderr } = runCli('serve', ['--port', '0', `--${option}`, path]);
  expect({ code, stdout, said: stderr.split('\n')[0] }).toEqual({
    code: 2,
    stdout: '',
    said: `serve: ${path}: there is no folder ${dirname(path)}`,
  });
});

test('a run whose folder was removed is saved to another file, which the message names', () => {
  const path = join(folder, 'gone', 'run.json');
  const message = saveRun(path, Buffer.from('{}')) ?? '';
  const other = message.split(': the run is in ')[1] ?? '';
  expect(message).toContain(path);
  expect(readFileSync(other, 'utf8')).toBe('{}');
  rmSync(dirname(other), { recursive: true });
  mkdirSync(dirname(path));
  expect(saveRun(path, Buffer.from('{}'))).toBeUndefined();
  expect(readFileSync(path, 'utf8')).toBe('{}');
});
