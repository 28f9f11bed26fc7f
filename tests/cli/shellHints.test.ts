/** The hints of `etcdscope shell`: the command that was meant, and the same diagnoses as on the page. */
import { expect, it } from 'vitest';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { ENGLISH, formatHint } from '../../src/i18n/index.ts';
import { SECOND } from '../../src/sim/index.ts';

/** Returns a function that enters a text and returns its hints and output. */
function open(members: number) {
  let printed = { hints: '', stdout: '' };
  const terminal = new Terminal({
    members,
    onHint: (hint) => (printed.hints += formatHint(ENGLISH, hint)),
    onDone: ({ stdout }) => (printed.stdout += stdout),
  });
  return async (text: string) => {
    printed = { hints: '', stdout: '' };
    await terminal.enter(text, 20 * SECOND);
    return printed;
  };
}

it.each([
  ['put name', /^The value is missing.*Ctrl-C cancels.*: put name VALUE/],
  ['put name=etcd', /: put name etcd/],
  ['txn', /^txn waits for three blocks.*Ctrl-C cancels/],
  ['echo v | etcdctl put name', /^$/],
  ['txn\n\nput a b\n\n\n', /^$/],
  ['get /cron -prefix', /^Did you mean: get \/cron --prefix$/],
  ['put k -5', /Put -- before it/],
  ['PUT a b', /^Try: put a b$/],
  ['etcdctl Get a', /^Try: get a$/],
  ['get --prefix', /^Did you mean: get "" --prefix$/],
  ['del --prefix', /^Did you mean: del KEY --prefix$/],
  ['put k v --ttl 10', /lease grant 10.*: put k v --lease=ID$/],
  ['put --ttl=10 k v', /lease grant 10.*: put k v --lease=ID$/],
  ['delete k', /^Did you mean: del k$/],
  ['ls /', /get \/ --prefix --keys-only$/],
  ['etcd --force-new-cluster', /fault start N --force-new-cluster$/],
])('%j', async (line, hint) => {
  expect((await open(1)(line)).hints).toMatch(hint);
});

it('starts an added member, and diagnoses failures from the state of the cluster', async () => {
  const enter = open(3);
  await enter('sleep 6; etcdctl member add n4 --learner --peer-urls=http://n4:2380; sleep 3');
  expect((await enter('member list')).stdout).toContain('started, n4,');
  await enter('fault stop 4');
  expect((await enter('--endpoints=n4:2379 get a')).hints).toMatch(/^n4 was not running\./);
  await enter('fault stop 3; sleep 10');
  expect((await enter('--endpoints=http://n3:2379 put a 1')).hints).toMatch(
    /^n3 was not running\. .*start n3, or connect to n\d\.$/,
  );
  expect((await enter('member add n5 --peer-urls=http://n5:2380')).hints).toMatch(/n3 was not running\.$/);
  const hints = [];
  for (const name of ['n1', 'n2']) hints.push((await enter(`--endpoints=${name}:2379 move-leader 1`)).hints);
  expect(hints.filter((hint, i) => hint.endsWith(`Use --endpoints=n${2 - i}:2379`))).toHaveLength(1);
});

it('resumes a watch after every member has restarted', async () => {
  const enter = open(3);
  const { stdout } = await enter('watch k &\nsleep 1\nfault stop 1,2,3\nsleep 1\nfault start 1,2,3\nsleep 5\nput k v');
  expect(stdout).toContain('PUT\nk\nv\n');
});
