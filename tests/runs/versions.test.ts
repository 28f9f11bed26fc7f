/** A run is written in the oldest version of the format that can express it. */
import { expect, it } from 'vitest';
import { utf8Encode } from '../../src/base/index.ts';
import { ENGLISH, formatRunReadError } from '../../src/i18n/index.ts';
import { decodeRunLink, encodeRunLink, readRunFile, runSchema, writeRunFile } from '../../src/runs/index.ts';
import { isValid } from './jsonSchema.ts';

const STOP = '{"at": 3, "stop": 2}';
const LOSS = '{"at": 4, "loss": "1-3", "percent": 20}';

function read(version: number, ...entries: string[]) {
  return readRunFile(utf8Encode(`{"format": "etcdscope run ${version}", "journal": [\n${entries.join(',\n')}]}`));
}

it.each([
  [1, [STOP]],
  [2, [STOP, LOSS]],
])('writes version %i as a file and as a link', (version, entries) => {
  const opened = read(2, ...entries);
  if (!opened.ok) throw new Error(opened.error.code);
  const { run } = opened.value;
  const json = JSON.parse(writeRunFile(run, (name) => `https://example.org/${name}`));
  expect(json).toMatchObject({ $schema: `https://example.org/run-${version}.schema.json`, format: `etcdscope run ${version}` });
  expect([isValid(runSchema(1), json), isValid(runSchema(2), json)]).toEqual([version === 1, version === 2]);
  const link = encodeRunLink(run);
  expect(link.ok && link.value[0]).toBe(`${version}`);
  expect(link.ok && decodeRunLink(link.value)).toEqual(opened);
});

it('refuses an action of version 2 in a file of version 1, and says what to change', () => {
  const opened = read(1, STOP, LOSS);
  expect(opened).toMatchObject({
    ok: false,
    error: { path: 'journal[1].loss', line: 3, problem: { code: 'version', version: 2 } },
  });
  expect(!opened.ok && formatRunReadError(ENGLISH, opened.error).why).toContain('"format": "etcdscope run 2"');
});

it.each([
  [1, { of: 'keys' }],
  [3, { of: 'store' }],
  [3, { show: { view: 'store', member: 2 } }],
])('writes version %i for a caption with %j', (version, subject) => {
  const marks = [{ at: 0, say: 'Look', ...subject }];
  const opened = readRunFile(utf8Encode(JSON.stringify({ format: 'etcdscope run 3', marks })));
  if (!opened.ok) throw new Error(opened.error.code);
  const json = JSON.parse(writeRunFile(opened.value.run, (name) => name));
  expect(json).toMatchObject({ format: `etcdscope run ${version}`, marks });
  expect(isValid(runSchema(version === 1 ? 1 : 3), json)).toBe(true);
});
