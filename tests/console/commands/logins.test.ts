/**
 * Some commands create several clients, and each one logs in, which appends an entry. The counts are those of etcd 3.6.14.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { openPrompt } from '../../shell/support.ts';

const ALL = '--user root:pw --endpoints=n1:2379,n2:2379,n3:2379';

async function openWithAuth() {
  const prompt = openPrompt(3);
  await prompt.paste('user add root:pw\nuser grant-role root root\nauth enable');
  const run = async (line: string) => (await prompt.paste(line, 10))[0];
  const statuses = async (flags: string): Promise<{ header: { member_id: number }; leader: number; raftIndex: number }[]> =>
    JSON.parse((await run(`endpoint status -w json ${flags}`))?.out ?? '').map(({ Status }: { Status: unknown }) => Status);
  const indexes = async (flags = '--user root:pw') => (await statuses(flags)).map(({ raftIndex }) => raftIndex);
  const countLogins = async (line: string) => {
    const [before = 0] = await indexes();
    await run(line);
    const [after = 0] = await indexes();
    return after - before - 1;
  };
  return { run, statuses, indexes, countLogins };
}

test('endpoint status logs in just before it asks each endpoint', async () => {
  const { indexes } = await openWithAuth();
  const [first = 0] = await indexes();
  expect(await indexes(ALL)).toEqual([first + 1, first + 2, first + 3]);
});

test.each([
  [`endpoint hashkv ${ALL}`, 3],
  [`defrag ${ALL}`, 3],
  ['endpoint status --cluster --user root:pw', 4],
  ['defrag --cluster --user root:pw', 4],
  ['put k v --user root:pw\ncheck perf --prefix k --user root:pw', 2 + 50],
  ['put k v --user root:pw\ncheck datascale --prefix k --user root:pw', 2 + 50],
])('%s appends %i entries', async (line, count) => {
  expect(await (await openWithAuth()).countLogins(line)).toBe(count);
});

test('move-leader logs in once, and then at each endpoint up to the leader', async () => {
  const { statuses, countLogins } = await openWithAuth();
  const position = 1 + (await statuses(ALL)).findIndex(({ header, leader }) => header.member_id === leader);
  expect(await countLogins(`move-leader 1 ${ALL}`)).toBe(1 + position);
});

test.each([
  [`endpoint status ${ALL}`, 2, /^$/],
  [`endpoint hashkv ${ALL}`, 2, /^$/],
  [`defrag ${ALL}`, 2, /^Finished .*n1:2379.*\n$/],
  ['endpoint status --cluster --user root:wrong', 1, /^$/],
])('a failed login ends %s with exit code %i', async (line, exit, out) => {
  const { run } = await openWithAuth();
  await run('fault stop 2\nsleep 5');
  expect(await run(line)).toMatchObject({ exit, out: expect.stringMatching(out) });
});
