/** The shortening of labels on the stage. */
import { expect, test } from 'vitest';
import { shorten, shorterPaths, wrap } from '../../../../src/ui/regions/stage/geometry/fitText.ts';

test.each([
  ['get /cron/jobs', 'get /cron/jobs'],
  ['del /cron/jobs/job100', 'del …/jobs/job100'],
  ['put /cron/jobs/job1 backup', 'put …/job1 backup'],
  ['put /cron/jobs/job2 backup', 'put …/job2 backup'],
  ['put /cron/jobs2 backup', 'put …/jobs2 backup'],
])('a key loses whole leading segments: %s', (text, shown) => {
  expect(shorten([text], 97, { fontSize: 10, charWidth: 1 })).toBe(shown);
});

test('a value of a megabyte is cut like a short one', () => {
  const font = { fontSize: 10, charWidth: 1 };
  expect(shorten(['x'.repeat(30)], 40, font)).toBe('xxxxx…');
  expect(shorten(['x'.repeat(1_000_000)], 40, font)).toBe('xxxxx…');
});

test('a key of thousands of segments has no shorter paths', () => {
  expect(shorterPaths('/a'.repeat(20_000))).toHaveLength(0);
});

test.each([
  ['waits for client 1', ['waits for ', 'client 1']],
  ['get --order=ASCEND', ['get --order', '=ASCEND']],
  ['/cron/jobs/job10', ['/cron/jobs', '/job10']],
  ['客户端写入成功', ['客户端写入', '成功']],
  ['租约已经续期，10 秒', ['租约', '已经续期，', '10 秒']],
])('wraps %s', (text, lines) => {
  expect(wrap(text, 60, { fontSize: 10, charWidth: 1 })).toEqual(lines);
});
