/** Unknown and misspelled fields of a run file: the page and the command line open the file and name them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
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
  ['"jornal": []', 'jornal (journal?)'],
  ['"Scenario": {"members": 3}', 'Scenario (scenario?)'],
  ['"place": {"ta": 4}', 'place.ta (at?)'],
  ['"remarks": "week 5"', 'remarks'],
  ['"replace": true', 'replace'],
  ['"comment": "mine", "title": "t", "titles": []', 'comment, titles'],
])('opens %s with a warning, on the page and the command line', (fields, named) => {
  expect(readRunFile(textOf(fields))).toMatchObject({ ok: true, value: { ignored: named.split(', ') } });
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  readRun(fileOf(fields), 'serve');
  expect(write.mock.calls).toEqual([[expect.stringContaining(`ignoring unknown fields: ${named}\n`)]]);
});

it.each([
  ['"scenario": {"memebrs": 3}', 'scenario.memebrs', 'members'],
  ['"journal": [{"at": 1, "stpo": 2}]', 'journal[0].stpo', 'stop'],
  ['"marks": [{"at": 1, "says": "hi"}]', 'marks[0].says', 'say'],
])('rejects %s everywhere, with a suggestion', (fields, path, suggestion) => {
  const error = { code: 'content', path, line: 2, problem: { code: 'unknown', suggestion } };
  expect(readRunFile(textOf(fields))).toEqual({ ok: false, error });
});
