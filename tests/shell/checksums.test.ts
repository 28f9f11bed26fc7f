/** Checksums work without `crypto.subtle`, as on plain http. `testdata/exact.txt` compares their options with coreutils. */
import { createHash } from 'node:crypto';
import { expect, test, vi } from 'vitest';
import { openPrompt } from './support.ts';

test.each([
  ['sha256', 'printf abc | sha256sum', Buffer.from('abc'), '-'],
  ['sha1', 'printf 你好 > f; sha1sum f', Buffer.from('你好'), 'f'],
  ['sha256', String.raw`printf '\xff\x00' | sha256sum`, Buffer.from([0xff, 0]), '-'],
])('%s: %s', async (algorithm, line, data, name) => {
  vi.stubGlobal('crypto', {});
  const out = `${createHash(algorithm).update(data).digest('hex')}  ${name}\n`;
  expect(await openPrompt().paste(line)).toMatchObject([{ out, err: '', exit: 0 }]);
});
