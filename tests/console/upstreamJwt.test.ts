/**
 * Ports of etcd's JWT tests (etcd-io/etcd:tests/common/auth_test.go, tests/e2e/ctl_v3_auth_test.go), run at the console, and tests
 * that a client renews tokens of either kind. Recordings from a real etcd are in tests/recorded/etcdctl/sessions/jwt*.json.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { utf8Decode } from '../../src/base/index.ts';
import { actInline } from '../../src/sim/index.ts';
import { openTerminal, outputOf, pass, type Terminal } from './terminal.ts';

const ROOT = '--user root:rootPass';
const USER = '--user test-user:pass';
const DENIED = 'Error: etcdserver: permission denied';
const JWT = 'jwt,priv-key=hush-hush,sign-method=HS512,ttl=1s';

/** Enables auth with root, and test-user with read and write access to `foo` and the range from `key` to `key4`. */
function openAuthTerminal(authToken: string, members = 1): Terminal {
  const terminal = openTerminal(members, { boot: 'etcd', options: { authToken } });
  const lines = [
    'put key before',
    'user add root:rootPass',
    'user grant-role root root',
    'user add test-user:pass',
    'role add test-role',
    'user grant-role test-user test-role',
    'role grant-permission test-role readwrite foo',
    'role grant-permission test-role readwrite key key4',
    'auth enable',
  ];
  for (const line of lines) expect(outputOf(terminal, line), line).not.toMatch(/^Error/);
  return terminal;
}

test('TestAuthJWTExpire: a client authenticates again after its token expires', () => {
  const terminal = openAuthTerminal(JWT);
  expect(outputOf(terminal, `put foo bar ${USER}`)).toBe('OK\n');
  pass(terminal, 3);
  expect(outputOf(terminal, `put foo bar ${USER}`)).toBe('OK\n');
  expect(outputOf(terminal, `put other bar ${USER}`)).toBe(DENIED);
});

test('TestCtlV3AuthAndWatchJWT: only readable keys can be watched', () => {
  const terminal = openAuthTerminal(JWT);
  const watch = terminal.start(`watch key key3 --rev 1 ${USER}`);
  for (const key of ['key1', 'key3', 'key2']) expect(outputOf(terminal, `put ${key} val ${USER}`)).toBe('OK\n');
  pass(terminal, 1);
  expect(utf8Decode(watch.stdout)).toBe('PUT\nkey\nbefore\nPUT\nkey1\nval\nPUT\nkey2\nval\n');
  for (const range of ['key5', 'key key6'])
    expect(terminal.type(`watch ${range} --rev 1 ${USER}`)).toMatchObject({
      exit: 5,
      out: '',
      err: expect.stringContaining('watch is canceled by the server'),
    });
});

test('TestCtlV3AuthSnapshotJWT: requires root', () => {
  const terminal = openAuthTerminal(JWT);
  expect(terminal.type(`snapshot save db ${USER}`).err).toContain('code = PermissionDenied');
  expect(outputOf(terminal, `snapshot save db ${ROOT}`)).toBe('Snapshot saved at db\nServer version 3.6.0\n');
});

describe('a client renews its token', () => {
  test('after expiry: a mirror continues, and a lock is released', () => {
    const terminal = openAuthTerminal(JWT);
    const mirror = terminal.start(`make-mirror n1:2379 --prefix key --dest-prefix copy ${ROOT} --dest-user root:rootPass`);
    const lock = terminal.start(`lock mine ${ROOT}`);
    pass(terminal, 5);
    for (const value of ['one', 'two']) {
      outputOf(terminal, `put key1 ${value} ${USER}`);
      pass(terminal, 2);
      expect(outputOf(terminal, `get copy1 --print-value-only ${ROOT}`)).toBe(`${value}\n`);
    }
    expect(utf8Decode(mirror.stderr)).toContain('Unauthenticated desc = etcdserver: invalid auth token');
    expect(mirror.exit).toBeUndefined();
    lock.running.interrupt();
    pass(terminal, 2);
    expect(lock.exit).toMatchObject({ code: 0 });
    expect(outputOf(terminal, `get mine --prefix --keys-only ${ROOT}`)).toBe('');
  });

  test.each([JWT, 'simple'])('after a member restart or a permission change (%s)', (authToken) => {
    const terminal = openAuthTerminal(authToken);
    const mirror = terminal.start(`make-mirror n1:2379 --prefix key --dest-prefix copy ${ROOT} --dest-user root:rootPass`);
    const watch = terminal.start(`watch foo ${USER}`);
    pass(terminal, 1);
    expect(outputOf(terminal, `user add somebody:else ${ROOT}`)).toBe('User somebody created\n');
    outputOf(terminal, `put key1 changed ${USER}`);
    pass(terminal, 2);
    expect(outputOf(terminal, `get copy1 --print-value-only ${ROOT}`)).toBe('changed\n');
    actInline(terminal.driver.run, { type: 'crash', member: 1 });
    pass(terminal, 1);
    actInline(terminal.driver.run, { type: 'restart', member: 1 });
    pass(terminal, 5);
    outputOf(terminal, `put foo again ${USER}`);
    outputOf(terminal, `put key1 again ${USER}`);
    pass(terminal, 3);
    expect(utf8Decode(watch.stdout)).toBe('PUT\nfoo\nagain\n');
    expect(outputOf(terminal, `get copy1 --print-value-only ${ROOT}`)).toBe('again\n');
    expect([mirror.exit, watch.exit]).toEqual([undefined, undefined]);
  });

  test('unless its password has changed: the next call fails with the authentication error', () => {
    const terminal = openAuthTerminal(JWT);
    const mirror = terminal.start(`make-mirror n1:2379 --prefix foo --dest-prefix key ${ROOT} --dest-user test-user:pass`);
    outputOf(terminal, `put foo early ${ROOT}`);
    pass(terminal, 1);
    expect(outputOf(terminal, `get key --print-value-only ${ROOT}`)).toBe('early\n');
    outputOf(terminal, `user passwd test-user --interactive=false ${ROOT}`, 'another\n');
    pass(terminal, 3);
    outputOf(terminal, `put foo late ${ROOT}`);
    pass(terminal, 3);
    expect(mirror.exit).toMatchObject({ code: 1 });
    expect(utf8Decode(mirror.stderr)).toContain('authentication failed, invalid user ID or password');
  });
});
