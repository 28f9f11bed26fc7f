/** A scenario's unsafe switches in files and links. */
import { expect, it } from 'vitest';
import { decodeRunLink, encodeRunLink, type Json, readRun, writeRun } from '../../src/runs/index.ts';
import { switchesOf } from '../../src/sim/index.ts';

const read = (version: number, unsafe: Json) => readRun({ format: `etcdscope run ${version}`, scenario: { unsafe } });

function runWith(unsafe: Json) {
  const result = read(2, unsafe);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value.run;
}

it('sorts the names, and keeps no-check-quorum as the setting', () => {
  const run = runWith(['local-read', 'no-check-quorum', 'no-fsync', 'local-read']);
  expect(switchesOf(run.scenario)).toEqual(['no-fsync', 'local-read', 'no-check-quorum']);
  expect(writeRun(run)).toEqual({
    format: 'etcdscope run 2',
    scenario: { checkQuorum: false, unsafe: ['no-fsync', 'local-read'] },
  });
  const link = encodeRunLink(run);
  expect(link.ok && [link.value[0], decodeRunLink(link.value)]).toMatchObject(['2', { value: { run } }]);
});

it('treats an empty list as none', () => {
  expect(writeRun(runWith([]))).toEqual({ format: 'etcdscope run 1' });
});

it('refuses an unknown switch, and any switch in version 1', () => {
  expect(read(2, ['no-such-switch'])).toMatchObject({ ok: false, error: { problem: { code: 'word' } } });
  expect(read(1, ['no-fsync'])).toMatchObject({ ok: false, error: { problem: { code: 'version', version: 2 } } });
});
