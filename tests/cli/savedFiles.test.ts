// Each text file that the CLI reads gives the same result in every encoding and line ending that editors write. Invalid text is
// refused with the position of the first bad byte.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readText } from '../../src/base/index.ts';
import { checkDataFile, rewriteDataFile } from '../../src/cli/conformance/runTestFiles.ts';
import { UsageError } from '../../src/cli/shared/parseArguments.ts';
import { readSession } from '../../src/cli/transcript/readSessionFile.ts';
import { runCli } from './support.ts';

const folder = mkdtempSync(join(tmpdir(), 'saved-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const crlf = (text: string) => text.replaceAll('\n', '\r\n');

/** The encodings and line endings that editors write. */
const ENCODINGS: readonly (readonly [string, (text: string) => Buffer])[] = [
  ['as it is', (text) => Buffer.from(text)],
  ['with a byte-order mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['with CRLF', (text) => Buffer.from(crlf(text))],
  ['with CR alone', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
  ['by Notepad: a mark and CRLF', (text) => Buffer.from(`\ufeff${crlf(text)}`)],
  ['by PowerShell: UTF-16LE and CRLF', (text) => utf16(`\ufeff${crlf(text)}`)],
  ['in UTF-16BE', (text) => utf16(`\ufeff${text}`).swap16()],
  ['with blank lines at its end', (text) => Buffer.from(`${text}\n\n  \n`)],
  ['without a line end at its end', (text) => Buffer.from(text.trimEnd())],
];

const SESSION = `${JSON.stringify({ members: 1, steps: [{ args: ['put', 'naïve', '数 🙂'] }] }, undefined, 2)}\n`;
const DATA = readFileSync('tests/recorded/raft/quorum/joint_vote.txt', 'utf8');

function save(name: string, content: Buffer): string {
  const path = join(folder, name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, content);
  return path;
}

describe.each(ENCODINGS)('saved %s', (_, encode) => {
  test('a session has the same steps', () => {
    const { steps } = readSession(save('session.json', encode(SESSION)));
    expect(steps).toMatchObject([{ type: 'run', args: ['put', 'naïve', '数 🙂'] }]);
  });

  test('a data-driven file passes, and is written again in UTF-8 with line feeds', () => {
    const path = save('quorum/joint.txt', encode(DATA));
    expect(checkDataFile(path)).toBeUndefined();
    expect(rewriteDataFile(path).trimEnd()).toBe(DATA.trimEnd());
  });
});

test('a paste from a file is the same in UTF-16', { tags: 'long' }, () => {
  const input = utf16('\ufeffput naïve 数\r\nget naïve\r\n');
  expect(runCli('shell', [], input)).toMatchObject({ code: 0, stdout: 'OK\nnaïve\n数\n' });
});

test.each<[string, Buffer]>([
  ['another code page', Buffer.from('{\r\n  "name": "naïve"\r\n}', 'latin1')],
  ['a picture', Buffer.from('\x89PNG\r\n\x1a\n', 'latin1')],
  ['UTF-16 that was cut', utf16('\ufeff{\n}').subarray(0, 7)],
  ['half a character', utf16('\ufeff{\n"🙂"').subarray(0, 10)],
  ['UTF-16LE without a mark', utf16('{}')],
  ['UTF-16BE without a mark', utf16('{}').swap16()],
  ['UTF-32', Buffer.from('\xff\xfe\0\0{\0\0\0}\0\0\0', 'latin1')],
])('%s is refused, with the advice to save it in UTF-8', (_, content) => {
  for (const name of ['session.json', 'quorum/joint.txt']) {
    const path = save(name, content);
    const read = () => (name === 'session.json' ? readSession(path) : checkDataFile(path));
    expect(read).toThrow(new UsageError(`${path}: it is not valid text: save it as text in UTF-8`));
  }
});

test('a lone CR is preserved in a file with line feeds', () => {
  expect(readText('a\rb\r\nc\n')).toBe('a\rb\nc\n');
  expect(readText('')).toBe('');
});

test('a replacement character that the file itself holds is kept', () => {
  expect(readText('\xef\xbf\xbd')).toBe('\ufffd');
});
