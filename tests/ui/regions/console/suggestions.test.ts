/** The suggestions and the remaining arguments at each place of a command. */
import { expect, test } from 'vitest';
import { commonPrefix, complete, EMPTY_COMPLETION_DATA, suggest } from '../../../../src/console/index.ts';
import { USUAL_FLAGS } from '../../../../src/console/session/suggestions.ts';
import { applyCompletion, skipToPlaceholder } from '../../../../src/ui/regions/console/prompt/lineEditing.ts';
import { sampleKeys } from '../../../../src/workers/historian/sampleKeys.ts';

const KNOWN = {
  ...EMPTY_COMPLETION_DATA,
  keys: ['/cron/jobs/job1', '/cron/jobs/job2', 'color', '任务/$a'],
  leases: ['b2', 'a1'],
  recentKey: 'color',
};
const textsAt = (line: string, known = KNOWN) => suggest(line, line.length, known).items.map(({ text }) => text);

test.each([
  ['', 'put, get, del, watch, lease, txn…, lock, member, endpoint, help', ''],
  ['etcdctl d', 'del, defrag, downgrade', ''],
  ['put ', "/cron/jobs/, '任务/', color, /cron/jobs/job1, /cron/jobs/job2, '任务/$a'", '<key> <value> [--lease=ID] [--prev-kv]'],
  ['get /cr', '/cron/jobs/, /cron/jobs/job1, /cron/jobs/job2', '[--prefix] [--rev=N]'],
  ['watch 任务/', "'任务/' --prefix, '任务/$a'", '[--prefix] [--rev=N]'],
  ['get --rev 3 --write-out=json a ', '--prefix, --keys-only', '[--prefix] [--keys-only]'],
  ['put a ', '', '<value> [--lease=ID] [--prev-kv]'],
  ['put a 1 ', '--lease=b2, --lease=a1, --prev-kv', '[--lease=ID] [--prev-kv]'],
  ['put a 1 --lease ', 'b2, a1', ''],
  ['put -- a 1 ', '', ''],
  ['lease grant ', '', '<ttl>'],
  ['lease revoke ', 'b2, a1', '<leaseID>'],
  ['txn ', 'txn…, -i', '[-i]'],
  ['etcdctl --endpoints=n2:2379 tx', 'txn', ''],
  ['echo ', '', ''],
  ['get a | ', '', ''],
])('%j', (line, texts, usage) => {
  expect([textsAt(line).join(', '), suggest(line, line.length, KNOWN).usage]).toEqual([texts, usage]);
});

test('each usual flag is one of its command', () => {
  for (const [command, flags] of Object.entries(USUAL_FLAGS))
    for (const flag of flags) {
      const line = `${command} ${flag.replace(/=.*/, '=1')} `;
      expect(complete(line, line.length, KNOWN).position?.flags, line).toContain(flag.split(/[= ]/)[0]);
    }
});

test('a suggestion replaces a selected placeholder, and a prefix gets no space', () => {
  const line = { text: 'put KEY VALUE', from: 4, to: 7 };
  expect(applyCompletion(line, line, ['a'])).toEqual({ text: 'put a VALUE', from: 6, to: 11 });
  expect(applyCompletion(line, line, [])).toEqual({ ...line, from: 8, to: 13 });
  expect(applyCompletion({ ...line, text: 'get KEY' }, line, ["'任务/'"]).text).toBe("get '任务/'");
});

test.each([
  ['get 配', "get '配置/'"],
  ["get '配", "get '配置/"],
])('Tab completes %j to %j', (text, completed) => {
  const line = { text, from: text.length, to: text.length };
  expect(applyCompletion(line, { ...line, from: 4 }, ["'配置/甲'", "'配置/乙'"]).text).toBe(completed);
});

test.each(['put a\\ ', 'put "a '])('the space in %j belongs to the key', (typed) => {
  expect(skipToPlaceholder({ text: `${typed} VALUE`, from: typed.length, to: typed.length })).toBeUndefined();
});

test('a key that starts with a dash follows --', () => {
  expect(['get ', 'get -- '].map((line) => textsAt(line, { ...KNOWN, keys: ['-n'] }))).toEqual([['-- -n'], ['-n']]);
});

test('10,000 keys with one prefix do not hide the prefixes after them', () => {
  const many = Array.from({ length: 10_000 }, (_, n) => `/app/pods/${String(n).padStart(4, '0')}`);
  const keys = [...sampleKeys([...many, '/app/services/web', '/app/users/bob'], 100)];
  expect(keys.length).toBeLessThanOrEqual(100);
  expect(textsAt('put /app/', { ...KNOWN, keys }).slice(0, 3)).toEqual(['/app/pods/', '/app/services/', '/app/users/']);
  expect(commonPrefix(sampleKeys(many, 100))).toBe('/app/pods/');
});
