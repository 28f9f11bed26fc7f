/**
 * `kill -STOP` and `kill -CONT` on background jobs, watch(1), and addresses in brackets, at the prompt of a simulated cluster.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { openPrompt } from './support.ts';

async function stdoutOf(script: string, seconds = 2): Promise<string> {
  const entered = await openPrompt().paste(script, seconds);
  return entered.map(({ out }) => out).join('');
}

const HOLDERS = 'echo holders=$(etcdctl get m/ --prefix --keys-only | grep -c m)';

describe('a stopped job', () => {
  test.each([
    ['lock --ttl 2 m', '-STOP $!'],
    ['lock --ttl 2 m sleep 100', '-s SIGSTOP %1'],
    [`lock --ttl 2 m -- sh -c 'while :; do sleep 1; done'`, '-19 $!'],
    ['lock --ttl 2 m', '-TSTP %%'],
  ])('loses its lease: %s, kill %s', async (job, stop) => {
    const script = `etcdctl ${job} >/dev/null &\nsleep 4\n${HOLDERS}\nkill ${stop}\nsleep 4\n${HOLDERS}\nkill -9 $!`;
    expect(await stdoutOf(script)).toBe('holders=1\nholders=0\n');
  });

  test.each(['kill -CONT $!', 'kill -18 %1', 'bg'])('keeps its lease if it resumes in time: %s', async (resume) => {
    const script = `lock --ttl 5 m >/dev/null &\nsleep 1\nkill -STOP $!\nsleep 1\n${resume}\nsleep 9\n${HOLDERS}\nkill -9 $!`;
    expect(await stdoutOf(script)).toBe('holders=1\n');
  });

  test('learns on resuming that its lease has expired', async () => {
    const keep = "lease keep-alive $(lease grant 2 | cut -d' ' -f2) &";
    expect(await stdoutOf(`${keep}\nsleep 1\nkill -STOP $!\nsleep 5\necho resume\nkill -CONT $!\nwait`)).toMatch(
      /resume\nlease \w+ expired or revoked\.\n$/,
    );
  });

  test('is listed as stopped, and gets the events it missed in order', async () => {
    const script = 'watch k &\nsleep 1\nkill -STOP $!\nput k 1\nput k 2\nsleep 1\njobs\nkill -CONT $!\nsleep 1\nkill $!';
    expect(await stdoutOf(script)).toBe('OK\nOK\n[1]+  Stopped                 watch k\nPUT\nk\n1\nPUT\nk\n2\n');
  });

  test('handles SIGTERM only when it resumes', async () => {
    const script = `lock m >/dev/null &\nsleep 1\nkill -STOP $!\nkill $!\nsleep 1\n${HOLDERS}\nkill -CONT $!\nwait\n${HOLDERS}`;
    expect(await stdoutOf(script)).toBe('holders=1\nholders=0\n');
  });

  test.each(['-USR1', '-s BOGUS', '-l'])('kill %s fails', async (signal) => {
    expect(await stdoutOf(`sleep 1 &\nkill ${signal} $!\necho $?`)).toBe('1\n');
  });

  test('wait -n returns with the first job that ends', async () => {
    expect(await stdoutOf('(sleep 9; exit 1) &\n(sleep 1; exit 2) &\nwait -n\necho $?\nkill %1')).toBe('2\n');
  });
});

describe('watch(1)', () => {
  test.each([
    ['watch -n 1 etcdctl get k', 'Every 1.0s: etcdctl get k\n\nk\nv\n'.repeat(3)],
    ['watch etcdctl get k', 'Every 2.0s: etcdctl get k\n\nk\nv\n'.repeat(2)],
    ["watch -tn1 'etcdctl get k | tail -1'", 'v\n'.repeat(3)],
    ['timeout 1.5 watch --interval=1 -t etcdctl get k; echo $?', 'k\nv\nk\nv\n124\n'],
    ['watch -d etcdctl get k; echo $?', '2\n'],
    ['watch -n 1 etcdctl get k | cat', ''],
    ['watch --rev=1 k', 'PUT\nk\nv\n'],
  ])('%s', async (line, printed) => {
    expect(await stdoutOf(`put k v\n${line}`, 2.5)).toBe(`OK\n${printed}`);
  });
});

test.each([
  ['etcdctl --endpoints=[127.0.0.1]:2379 put k v', 0],
  ["etcdctl --endpoints='[localhost]:2379' put k v", 0],
  ['ETCDCTL_ENDPOINTS=[n1]:2379 etcdctl put k v', 0],
  ['etcdctl --endpoints=[::ffff:127.0.0.1]:2379 put k v', 0],
  ['etcdctl --endpoints=http://[127.0.0.1]:2379 put k v', 1],
  ['curl -s http://[::1]:2379/version', 0],
  ['curl -s http://[127.0.0.1]:2379/version', 3],
])('an address in brackets: %s', async (line, status) => {
  expect((await openPrompt().paste(line)).at(-1)?.exit).toBe(status);
});

test.each([
  ['timeout 1 etcdctl lock a', 124, 0],
  ['timeout -s INT 1 etcdctl elect a v', 124, 0],
  [`timeout 1 etcdctl lock a -- sh -c 'echo; sleep 5'`, 124, 0],
  ['timeout -s KILL 1 etcdctl lock a', 137, 1],
  [`timeout 1 bash -c 'etcdctl watch a | grep x'`, 124, 0],
  [`timeout 1 bash -c 'while true; do etcdctl watch a; done'`, 124, 0],
  [`timeout 1.5 watch -n1 'etcdctl get a'`, 124, 0],
  ['timeout 0 sleep 1', 0, 0],
])('%s exits with %i and leaves %i keys', async (line, status, keys) => {
  const prompt = openPrompt();
  const [entered] = await prompt.paste(`${line}; echo "status $?"; sleep 0.5`, 4);
  // `lock` reports that its command was signalled.
  const err = line.includes(' -- ') ? 'Error: signal: interrupt\n' : '';
  expect(entered).toMatchObject({ out: expect.stringContaining(`status ${status}`), err, exit: 0 });
  expect(Object.keys(await prompt.store())).toHaveLength(keys);
});
