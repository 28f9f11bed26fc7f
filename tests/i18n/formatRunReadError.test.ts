/** Errors in a run file or link are reported in both languages, with their location. */
import { expect, it } from 'vitest';
import { utf8Encode } from '../../src/base/index.ts';
import { ENGLISH, formatRunReadError, loadMessages } from '../../src/i18n/index.ts';
import { decodeRunLink, readRunFile } from '../../src/runs/index.ts';

const file = (text: string) => readRunFile(utf8Encode(`{\n"format": "etcdscope run 1",\n${text}\n}`));

it('reports the cause and location of an error', async () => {
  const chinese = await loadMessages('zh');
  const cases = [
    [file('"journal": [{ "at": 1, "stop": 12 }]'), 'Line 3, journal[0].stop', 'Must be between 1 and 9.', '应在 1 和 9 之间。'],
    [file('"end": ,'), 'Line 3, column 8', 'Invalid JSON: unexpected “,”.', 'JSON 格式错误：此处不应出现“,”。'],
    [decodeRunLink('1abc'), '', /Copy the whole link/, /复制完整的链接/],
    [decodeRunLink('6abc'), '', /newer/, /格式 6/],
  ] as const;
  for (const [read, where, english, translated] of cases) {
    if (read.ok) throw new Error('it was read');
    expect(formatRunReadError(ENGLISH, read.error).where).toBe(where);
    expect(formatRunReadError(ENGLISH, read.error).why).toMatch(english);
    expect(formatRunReadError(chinese, read.error).why).toMatch(translated);
  }
});
