/** Unknown and misspelled fields of a run file: the page opens the file and names them, `serve --run` rejects a misspelling. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { readRun } from '../../src/cli/shared/readRunFile.ts';
import { readRunFile } from '../../src/runs/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'etcdscope-fields-'));
afterAll(() => rmSync(folder, { recursive: true }));

const textOf = (fields: string) => `{"format": "etcdscope run 1",\n${fields}}`;

function fileOf(fields: string): string {
  const path = join(folder, 'run.json');
  writeFileSync(path, textOf(fields));
  return path;
}

it.each([
  ['"jornal": []', 'jornal', 'journal'],
  ['"Scenario": {"members": 3}', 'Scenario', 'scenario'],
  ['"place": {"ta": 4}', 'place.ta', 'at'],
])('opens %s on the page with a suggestion, and rejects it in serve', (fields, path, suggestion) => {
  expect(readRunFile(textOf(fields))).toMatchObject({ ok: true, value: { ignored: [`${path} (${suggestion}?)`] } });
  expect(() => readRun(fileOf(fields), 'serve')).toThrow(`Line 2, ${path}: Unknown field. Did you mean “${suggestion}”?`);
});

it.each([
  ['"scenario": {"memebrs": 3}', 'scenario.memebrs', 'members'],
  ['"journal": [{"at": 1, "stpo": 2}]', 'journal[0].stpo', 'stop'],
  ['"marks": [{"at": 1, "says": "hi"}]', 'marks[0].says', 'say'],
])('rejects %s everywhere, with a suggestion', (fields, path, suggestion) => {
  const error = { code: 'content', path, line: 2, problem: { code: 'unknown', suggestion } };
  expect(readRunFile(textOf(fields))).toEqual({ ok: false, error });
});

it('serve warns about other unknown fields and opens the file', () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const run = readRun(fileOf('"comment": "mine", "title": "t", "titles": []'), 'serve');
  const written = write.mock.calls.map(([text]) => text);
  write.mockRestore();
  expect(run.title).toBe('t');
  expect(written).toEqual([expect.stringContaining('ignoring unknown fields: comment, titles')]);
});
