/**
 * Tests lines from tutorials that also fail on a real etcd: the hint must name the cause and what to type instead.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { utf8Decode } from '../../src/base/index.ts';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { ENGLISH, formatHint } from '../../src/i18n/index.ts';
import { SECOND } from '../../src/sim/index.ts';

/** Returns the output and hints of the last paste, run against three members. */
async function enter(
  ...texts: readonly string[]
): Promise<{ readonly out: string; readonly err: string; readonly hints: string[] }> {
  let output = { out: '', err: '', hints: [] as string[] };
  const terminal = new Terminal({
    members: 3,
    onDone: ({ stdout, stderr, hints }) => {
      output = {
        out: output.out + utf8Decode(stdout),
        err: output.err + utf8Decode(stderr),
        hints: [...output.hints, ...hints.map((hint) => formatHint(ENGLISH, hint))],
      };
    },
  });
  for (const text of texts) {
    output = { out: '', err: '', hints: [] };
    await terminal.enter(text, 2 * SECOND);
  }
  return output;
}

test.each([
  ['etcdctl snapshot restore /opt/a.db --data-dir /var/lib/b', '--data-dir', 'restore /opt/a.db --data-dir /var/lib/b'],
  [
    'ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert /a --name=m1 --initial-cluster=m1=https://h:2380 snapshot restore a.db',
    '--name',
    'restore --name=m1 --initial-cluster=m1=https://h:2380 a.db',
  ],
  ['etcdctl snapshot status a.db --write-out=table', undefined, 'status a.db --write-out=table'],
  ['etcdctl -w table snapshot status a.db', undefined, 'status -w table a.db'],
])('a command that moved to etcdutl: %s', async (line, flag, replacement) => {
  const { out, err, hints } = await enter(line);
  expect(err.trimEnd()).toBe(flag === undefined ? '' : `Error: unknown flag: ${flag}`);
  expect(out).toMatch(/^NAME:\n\s+snapshot - /);
  expect(hints).toEqual([expect.stringMatching(/^snapshot \w+ belongs to an older etcdctl\. Use: etcdutl snapshot /)]);
  expect(hints[0]).toMatch(new RegExp(` ${replacement}$`));
});

test('the suggested replacement for snapshot restore runs', async () => {
  const { hints } = await enter('etcdctl --cert=/c snapshot restore a.db --data-dir "my dir"');
  const { err } = await enter('snapshot save a.db', hints[0]?.replace(/^.*Use: /, '') ?? '');
  expect(err).toMatch(/restored snapshot.*"data-dir": "my dir"/);
});

test.each([
  ['get --stream --prefix a', 'unknown flag: --stream', 'get --stream'],
  ['get a --stream=true | cat', 'unknown flag: --stream', 'get --stream'],
  ['txn\n\nget a --stream\n\n\n', 'invalid txn request', 'get --stream'],
  ['etcdctl options', 'unknown command "options"', 'etcdctl options'],
  ['etcdctl help options', 'Unknown help topic', 'etcdctl options'],
  ['etcdctl --auth-jwt-token=t put a 1', 'unknown flag: --auth-jwt-token', '--auth-jwt-token'],
  ['member list --auth-jwt-token t', 'unknown flag: --auth-jwt-token', '--auth-jwt-token'],
  ['ETCDCTL_AUTH_JWT_TOKEN=t put a 1', 'unrecognized environment variable', 'ETCDCTL_AUTH_JWT_TOKEN'],
  ['etcdutl --timeout 5s snapshot status a.db', 'unknown flag: --timeout', 'etcdutl --timeout'],
  ['etcdutl defrag --data-dir d --timeout=0', 'unknown flag: --timeout', 'etcdutl --timeout'],
])('what etcd 3.7 added is refused as in 3.6: %s', async (line, error, name) => {
  const { err, hints } = await enter(line);
  expect(err).toContain(error);
  expect(hints).toEqual([`${name} is from etcd 3.7 (July 2026), and this is 3.6.`]);
});

test.each(['put a 1 --stream', 'get a --timeout 1s', 'etcdutl --auth-jwt-token=t version', 'get options'])(
  '%s is not attributed to etcd 3.7',
  async (line) => expect((await enter(line)).hints.join()).not.toContain('3.7'),
);

const TXN = 'etcdctl txn --interactive\n\ncompares:\nvalue("user1") = "bad"\n\nsuccess requests (get, put, del):\ndel user1\n';
const MISSING = 'Each of the three blocks ends with an empty line. One is missing before ';

test.each([
  [`${TXN}\nfailure requests (get, put, del):\nput user1 good\netcdctl get user1`, `${MISSING}etcdctl get user1`],
  [`${TXN}\nfailure requests (get, put, del):\nput user1 good\nmember list -w table`, `${MISSING}member list -w table`],
  [`${TXN}etcdctl endpoint health\n`, `${MISSING}etcdctl endpoint health`],
  [`${TXN}etcdctl get user1\n`, 'The operations are put, get and del: get user1'],
  ['txn\netcdctl lease list\n', `${MISSING}etcdctl lease list`],
  ['txn\n\nvalue("user1") = "bad"\n', 'This block takes put, get and del. Comparisons go before the first empty line.'],
])('a transaction that runs into the next command: %j', async (text, hint) => {
  expect((await enter(text)).hints).toContain(hint);
});

test('the startup options hint appears only for missing etcd configuration files', async () => {
  const options = [expect.stringContaining('A member’s flags are on')];
  for (const line of ['cat /etc/etcd/etcd.conf', 'cat etcd.conf.yml', 'stat /etc/kubernetes/manifests/etcd.yaml'])
    expect((await enter(line)).hints, line).toEqual(options);
  for (const line of ['diff a etcd.yaml', 'stat /etc/hostname', 'cat pod.yaml', 'grep nothing etcd.yaml'])
    expect((await enter('echo a > a; echo b > etcd.yaml', line)).hints, line).toEqual([]);
});

test('functions can be unset, and exported variables are listed', async () => {
  const define = 'f() { echo called; }\ng() { echo g; }';
  expect(await enter(define, 'unset -f f')).toEqual({ out: '', err: '', hints: [] });
  expect(await enter(define, 'unset -f f', 'f')).toMatchObject({ out: '', err: expect.stringContaining('unknown command "f"') });
  expect(await enter(define, 'unset -f f', 'g; echo | cat')).toMatchObject({ out: 'g\n\n' });
  expect((await enter('export A=1', 'export -p')).out).toContain('declare -x A="1"\n');
});

const FIRST = 'not set and expanded to nothing. Run this first: ';

test.each([
  ['etcdctl --endpoints=$ENDPOINTS put web1 value1', `ENDPOINTS is ${FIRST}ENDPOINTS=n1:2379`],
  ['etcdctl --write-out=table --endpoints="$' + '{ENDPOINTS}" endpoint status | cat', `ENDPOINTS is ${FIRST}ENDPOINTS=n1:2379`],
  ['for i in 1; do etcdctl --endpoints=$ENDPOINTS put k$i $i; done', `ENDPOINTS is ${FIRST}ENDPOINTS=n1:2379`],
  ['etcdctl --endpoints $ENDPOINTS put web1 value1', `ENDPOINTS is ${FIRST}ENDPOINTS=n1:2379`],
  ['etcdctl --endpoints=$ENDPOINTS put $KEY v', `ENDPOINTS and KEY are ${FIRST}ENDPOINTS=n1:2379 KEY=VALUE`],
  ['get $KEY', `KEY is ${FIRST}KEY=VALUE`],
  ['put "$KEY" "$WHAT"', `KEY and WHAT are ${FIRST}KEY=VALUE WHAT=VALUE`],
  ['etcdctl $FLAGS gett a', 'get --help shows its usage.'],
  ['etcdctl --endpoints= get a', '--endpoints names no member. Omit it, or use --endpoints=n1:2379'],
  ["ENDPOINTS=''; etcdctl --endpoints=$ENDPOINTS get a", '--endpoints names no member. Omit it, or use --endpoints=n1:2379'],
])('an unset variable: %s', async (line, hint) => {
  expect((await enter(line)).hints).toEqual([hint]);
});

test('the suggested assignment fixes the line, and variables that are set are not reported', async () => {
  const line = 'etcdctl --endpoints=$ENDPOINTS put web1 value1';
  const [hint = ''] = (await enter(line)).hints;
  expect(await enter(hint.replace(/^.*first: /, ''), line)).toEqual({ out: 'OK\n', err: '', hints: [] });
  expect((await enter('KEY=a', 'get $KEY b c $KEY --limit=x')).hints).toEqual(['get --help shows its usage.']);
});

test.each([
  ['etcdctl rmdir /app', 'Use: del /app/ --prefix'],
  ['etcdctl rm -r "/my app/"', "Use: del '/my app/' --prefix"],
  ['rm --recursive /app', 'use: del /app/ --prefix'],
  ['del /app --recursive', 'Use: del /app/ --prefix'],
  ['etcdctl set --swap-with-value old /k new', 'Use: txn'],
  ['set --swap-with-value old /k new', 'Use: txn'],
  ['set /k new --swap-with-index=4', 'Use: txn'],
  ['rm --with-value old /k', 'use: txn'],
  ['mk /k v', 'Use: txn'],
  ['update /k v', 'Use: txn'],
  ['etcdctl set --ttl 60 /k v', 'put /k v --lease=ID'],
  ['etcdctl set --other x /k', 'Use: put --help'],
  ['etcdctl rm /a /b', 'Use: del --help'],
  ['etcdctl --version', 'Did you mean: etcdctl version'],
  ['etcdctl -v', 'Did you mean: etcdctl version'],
  ['etcdctl -x', 'etcdctl --help lists its flags.'],
  ['member -x', 'member --help lists its flags.'],
  ['txn\ncount("/a") < "1"\n\n\n\n', 'value, version, create or mod'],
  ['goreman run stop etcd2', ': fault stop 2'],
  ['goreman -f Procfile run restart etcd3', ': fault start 3'],
  ['goreman run status', 'endpoint status'],
  ['goreman start', 'already running'],
  ['docker start etcd2', 'fault start 2'],
])('the hint keeps the meaning of %j', async (line, hint) => {
  expect((await enter(line)).hints).toEqual([expect.stringContaining(hint)]);
});
