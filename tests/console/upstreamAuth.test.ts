/**
 * Ports of etcd's tests of users, roles and permissions (etcd-io/etcd:tests/common, role_test.go to maintenance_auth_test.go), run
 * at the console. See upstreamCommon.test.ts.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { actInline } from '../../src/sim/index.ts';
import { openTerminal, outputOf, pass, type Terminal } from './terminal.ts';

const DENIED = 'Error: etcdserver: permission denied';
const AUTH_FAILED = 'Error: etcdserver: authentication failed, invalid user ID or password';
const ROOT = '--user root:rootPass';
const USER = '--user user0:user0Pass';

/** The token providers. The tests below must pass with each. */
const PROVIDERS = ['simple', 'jwt,priv-key=hush-hush,sign-method=HS256'];

/** Enables auth with root, and user0 with read and write access to `foo`. */
function openAuthTerminal(authToken: string, members = 1): Terminal {
  const terminal = openTerminal(members, { options: { authToken } });
  const lines = [
    'put foo a',
    'user add root:rootPass',
    'role add root',
    'user grant-role root root',
    'role add role0',
    'role grant-permission role0 readwrite foo',
    'user add user0:user0Pass',
    'user grant-role user0 role0',
    'auth enable',
  ];
  for (const line of lines) expect(outputOf(terminal, line), line).not.toMatch(/^Error/);
  return terminal;
}

describe('roles', () => {
  test('TestRoleAdd_Simple, TestRoleAdd_Error: rejects duplicate and empty names', () => {
    const terminal = openTerminal(1);
    expect(outputOf(terminal, 'role add test-role')).toBe('Role test-role created\n');
    expect(outputOf(terminal, 'role add test-role')).toBe('Error: etcdserver: role name already exists');
    expect(outputOf(terminal, "role add ''")).toBe('Error: etcdserver: role name is empty');
  });

  test('TestRootRole: can be read and granted before auth is enabled', () => {
    const terminal = openTerminal(1);
    for (const line of ['role add root', 'user add root:123', 'user grant-role root root']) outputOf(terminal, line);
    expect(outputOf(terminal, 'role get root')).toBe('Role root\nKV Read:\n\t[, <open ended>\nKV Write:\n\t[, <open ended>\n');
    expect(outputOf(terminal, 'role grant-permission root readwrite foo')).toBe('Role root updated\n');
  });

  test('TestRoleGrantRevokePermission: grants and revokes permissions on a key and a range', () => {
    const terminal = openTerminal(1);
    outputOf(terminal, 'role add role1');
    expect(outputOf(terminal, 'role grant-permission role1 readwrite bar foo')).toBe('Role role1 updated\n');
    expect(outputOf(terminal, 'role get role1')).toBe('Role role1\nKV Read:\n\t[bar, foo)\nKV Write:\n\t[bar, foo)\n');
    expect(outputOf(terminal, 'role revoke-permission role1 bar')).toBe('Error: etcdserver: permission is not granted to the role');
    expect(outputOf(terminal, 'role revoke-permission role1 bar foo')).toBe(
      'Permission of range [bar, foo) is revoked from role role1\n',
    );
    expect(outputOf(terminal, 'role get role1')).toBe('Role role1\nKV Read:\nKV Write:\n');
  });

  test('TestRoleDelete: deletes the role', () => {
    const terminal = openTerminal(1);
    outputOf(terminal, 'role add role1');
    expect(outputOf(terminal, 'role delete role1')).toBe('Role role1 deleted\n');
    expect([outputOf(terminal, 'role get role1'), outputOf(terminal, 'role list')]).toEqual([
      'Error: etcdserver: role name not found',
      '',
    ]);
  });
});

describe('users', () => {
  test('TestUserAdd_Simple, TestUserAdd_DuplicateUserNotAllowed: adds a user with or without a password, but not twice', () => {
    const terminal = openTerminal(1);
    expect(outputOf(terminal, 'user add user1:123')).toBe('User user1 created\n');
    expect(outputOf(terminal, 'user add user1:456')).toBe('Error: etcdserver: user name already exists');
    expect(outputOf(terminal, 'user add :123')).toBe('Error: empty user name is not allowed');
    expect(outputOf(terminal, 'user add user2 --no-password')).toBe('User user2 created\n');
    expect(outputOf(terminal, 'user add user3 --interactive=false', 'pw\n')).toBe('User user3 created\n');
  });

  test('TestUserList, TestUserDelete: lists users before and after a deletion', () => {
    const terminal = openTerminal(1);
    expect(outputOf(terminal, 'user list')).toBe('');
    for (const name of ['b', 'a']) outputOf(terminal, `user add ${name}:123`);
    expect(outputOf(terminal, 'user list')).toBe('a\nb\n');
    expect([outputOf(terminal, 'user delete b'), outputOf(terminal, 'user list')]).toEqual(['User b deleted\n', 'a\n']);
    expect(outputOf(terminal, 'user delete b')).toBe('Error: etcdserver: user name not found');
  });

  test('TestUserChangePassword: needs an existing user, and the new password applies afterwards', () => {
    const terminal = openAuthTerminal('simple');
    expect(outputOf(terminal, `user passwd nobody ${ROOT} --interactive=false`, 'new\n')).toBe(
      'Error: etcdserver: user name not found',
    );
    expect(outputOf(terminal, `user passwd user0 ${ROOT} --interactive=false`, 'new\n')).toBe('Password updated\n');
    expect([outputOf(terminal, `get foo ${USER}`), outputOf(terminal, 'get foo --user user0:new')]).toEqual([
      AUTH_FAILED,
      'foo\na\n',
    ]);
  });
});

describe.each(PROVIDERS)('with auth on (%s)', (authToken) => {
  test('TestAuthEnable, TestAuthStatus: needs the root user and role, and shows in the status', () => {
    const terminal = openTerminal(1, { options: { authToken } });
    expect(outputOf(terminal, 'auth status')).toBe('Authentication Status: false\nAuthRevision: 1\n');
    expect(outputOf(terminal, 'auth enable')).toBe('Error: etcdserver: root user does not exist');
    outputOf(terminal, 'user add root:rootPass');
    expect(outputOf(terminal, 'auth enable')).toBe('Authentication Enabled\n');
    expect(outputOf(terminal, `auth status ${ROOT}`)).toMatch(/^Authentication Status: true\nAuthRevision: \d+\n$/);
  });

  test('TestAuthDisable: all requests are allowed again', () => {
    const terminal = openAuthTerminal(authToken);
    outputOf(terminal, `put hoo a ${ROOT}`);
    expect(outputOf(terminal, `put hoo bar ${USER}`)).toBe(DENIED);
    expect(outputOf(terminal, `auth disable ${ROOT}`)).toBe('Authentication Disabled\n');
    expect([outputOf(terminal, `put hoo bar ${USER}`), outputOf(terminal, 'put hoo bar'), outputOf(terminal, 'get hoo')]).toEqual([
      'OK\n',
      'OK\n',
      'hoo\nbar\n',
    ]);
  });

  test('TestAuthGracefulDisable: a watch that began before goes on after auth is off and its member was restarted', () => {
    const terminal = openAuthTerminal(authToken, 3);
    const watch = terminal.start(`watch key --endpoints=n1:2379,n2:2379,n3:2379 ${ROOT}`);
    pass(terminal, 1);
    outputOf(terminal, `auth disable ${ROOT}`);
    actInline(terminal.driver.run, { type: 'crash', member: 1 });
    pass(terminal, 1);
    actInline(terminal.driver.run, { type: 'restart', member: 1 });
    pass(terminal, 5);
    outputOf(terminal, 'put key value');
    pass(terminal, 2);
    expect(watch.stdout).toBe('PUT\nkey\nvalue\n');
  });

  test('TestAuthRoleUpdate: changes to a role apply to its users at once', () => {
    const terminal = openAuthTerminal(authToken);
    expect(outputOf(terminal, `put hoo bar ${USER}`)).toBe(DENIED);
    outputOf(terminal, `role grant-permission role0 readwrite hoo ${ROOT}`);
    expect(outputOf(terminal, `put hoo bar ${USER}`)).toBe('OK\n');
    outputOf(terminal, `role revoke-permission role0 hoo ${ROOT}`);
    expect([outputOf(terminal, `put hoo bar ${USER}`), outputOf(terminal, `get foo ${USER}`)]).toEqual([DENIED, 'foo\na\n']);
  });

  test('TestAuthUserDeleteDuringOps, TestAuthWriteKey: a deleted user or a wrong password fails to authenticate', () => {
    const terminal = openAuthTerminal(authToken);
    expect(outputOf(terminal, `put foo bar ${ROOT}`)).toBe('OK\n');
    expect(outputOf(terminal, `put foo bar2 ${USER}`)).toBe('OK\n');
    expect(outputOf(terminal, 'put foo x --user a:b')).toBe(AUTH_FAILED);
    expect(outputOf(terminal, 'put foo x --user user0:wrong')).toBe(AUTH_FAILED);
    outputOf(terminal, `user delete user0 ${ROOT}`);
    expect(outputOf(terminal, `put foo baz ${USER}`)).toBe(AUTH_FAILED);
    expect(outputOf(terminal, `get foo ${ROOT}`)).toBe('foo\nbar2\n');
    expect(outputOf(terminal, 'put foo x')).toBe('Error: etcdserver: user name is empty');
  });

  test('TestAuthRoleRevokeDuringOps: revoking a role removes only its permissions', () => {
    const terminal = openAuthTerminal(authToken);
    for (const line of ['role add role2', 'role grant-permission role2 readwrite hoo', 'user grant-role user0 role2'])
      outputOf(terminal, `${line} ${ROOT}`);
    expect(outputOf(terminal, `put hoo bar ${USER}`)).toBe('OK\n');
    outputOf(terminal, `user revoke-role user0 role0 ${ROOT}`);
    expect([outputOf(terminal, `put foo baz ${USER}`), outputOf(terminal, `put hoo bar2 ${USER}`)]).toEqual([DENIED, 'OK\n']);
  });

  test('TestAuthRevokeWithDelete: a role that is deleted is taken from its users', () => {
    const terminal = openAuthTerminal(authToken);
    for (const line of ['role add role2', 'user grant-role user0 role2']) outputOf(terminal, `${line} ${ROOT}`);
    expect(outputOf(terminal, `user get user0 ${ROOT}`)).toBe('User: user0\nRoles: role0 role2\n');
    outputOf(terminal, `role delete role2 ${ROOT}`);
    expect(outputOf(terminal, `user get user0 ${ROOT}`)).toBe('User: user0\nRoles: role0\n');
  });

  test('TestAuthTxn: every key needs permission, including those in the branch not taken', () => {
    const terminal = openAuthTerminal(authToken);
    for (const key of ['c1', 's1', 'f1', 'c2', 's2', 'f2']) outputOf(terminal, `put ${key} v ${ROOT}`);
    for (const key of ['c2', 's2', 'f2']) outputOf(terminal, `role grant-permission role0 readwrite ${key} ${ROOT}`);
    const txn = (compare: string, success: string, failure: string) =>
      outputOf(terminal, `txn ${USER}`, `version("${compare}") = "1"\n\nget ${success}\n\nget ${failure}\n\n`);
    expect(txn('c2', 's2', 'f2')).toBe('SUCCESS\n\ns2\nv\n');
    expect([txn('c1', 's2', 'f2'), txn('c2', 's1', 'f2'), txn('c2', 's2', 'f1')]).toEqual([DENIED, DENIED, DENIED]);
  });

  test('TestAuthPrefixPerm: a prefix permission excludes its range end', () => {
    const terminal = openAuthTerminal(authToken);
    outputOf(terminal, `role grant-permission role0 readwrite /prefix/ --prefix ${ROOT}`);
    expect(outputOf(terminal, `put /prefix/1 v ${USER}`)).toBe('OK\n');
    expect(outputOf(terminal, `put /prefix0 v ${USER}`)).toBe(DENIED);
    expect(outputOf(terminal, `get /prefix/ --prefix ${USER}`)).toBe('/prefix/1\nv\n');
  });

  test('TestAuthLeaseKeepAlive, TestAuthLeaseGrantLeases, TestAuthLeaseTimeToLiveExpired, TestAuthLeaseRevoke: leases, by root', () => {
    const terminal = openAuthTerminal(authToken);
    const grant = (ttl: number) => /lease (\w+)/.exec(outputOf(terminal, `lease grant ${ttl} ${ROOT}`))?.[1] ?? '';
    const long = grant(100);
    outputOf(terminal, `put key value --lease=${long} ${ROOT}`);
    expect(outputOf(terminal, `lease keep-alive --once ${long} ${ROOT}`)).toBe(`lease ${long} keepalived with TTL(100)\n`);
    expect(outputOf(terminal, `lease list ${ROOT}`)).toBe(`found 1 leases\n${long}\n`);
    expect(outputOf(terminal, `lease revoke ${long} ${ROOT}`)).toBe(`lease ${long} revoked\n`);
    const short = grant(2);
    outputOf(terminal, `put key value --lease=${short} ${ROOT}`);
    pass(terminal, 4);
    expect([outputOf(terminal, `lease timetolive ${short} ${ROOT}`), outputOf(terminal, `get key ${ROOT}`)]).toEqual([
      `lease ${short} already expired\n`,
      '',
    ]);
  });

  test('TestAuthLeaseTimeToLive: listing attached keys needs permission on them', () => {
    const terminal = openAuthTerminal(authToken);
    const id = /lease (\w+)/.exec(outputOf(terminal, `lease grant 100 ${ROOT}`))?.[1];
    outputOf(terminal, `put foo value --lease=${id} ${ROOT}`);
    expect(outputOf(terminal, `lease timetolive ${id} --keys ${USER}`)).toContain('attached keys([foo])');
    outputOf(terminal, `put hoo value --lease=${id} ${ROOT}`);
    expect(outputOf(terminal, `lease timetolive ${id} --keys ${USER}`)).toBe(DENIED);
  });

  test('TestAuthMemberAdd, TestAuthMemberRemove: require root', () => {
    const terminal = openAuthTerminal(authToken, 3);
    pass(terminal, 5);
    expect(outputOf(terminal, `member add n5 --peer-urls=http://n5:2380 ${USER}`)).toBe(DENIED);
    expect(outputOf(terminal, `member add n5 --learner --peer-urls=http://n5:2380 ${ROOT}`)).toMatch(
      /^Member [ \w]{16} added as learner to cluster/,
    );
    const id = /(\w+), started, n2,/.exec(outputOf(terminal, `member list ${USER}`))?.[1];
    expect(outputOf(terminal, `member remove ${id} ${USER}`)).toBe(DENIED);
    expect(outputOf(terminal, `member remove ${id} ${ROOT}`)).toMatch(/^Member [ \w]{16} removed from cluster/);
  });

  test('TestAuthTestInvalidMgmt: root stays root', () => {
    const terminal = openAuthTerminal(authToken);
    const refused = 'Error: etcdserver: invalid auth management';
    expect([outputOf(terminal, `user delete root ${ROOT}`), outputOf(terminal, `user revoke-role root root ${ROOT}`)]).toEqual([
      refused,
      refused,
    ]);
    expect(outputOf(terminal, `role delete root ${ROOT}`)).toBe(refused);
  });

  test('TestAuthRoleGet, TestAuthUserGet, TestAuthRoleList: users can read their own record and roles', () => {
    const terminal = openAuthTerminal(authToken);
    expect(outputOf(terminal, `role get role0 ${USER}`)).toBe('Role role0\nKV Read:\n\tfoo\nKV Write:\n\tfoo\n');
    expect(outputOf(terminal, `role get root ${USER}`)).toBe(DENIED);
    expect(outputOf(terminal, `user get user0 ${USER}`)).toBe('User: user0\nRoles: role0\n');
    expect(outputOf(terminal, `user get root ${USER}`)).toBe(DENIED);
    expect([outputOf(terminal, `role list ${USER}`), outputOf(terminal, `role list ${ROOT}`)]).toEqual([DENIED, 'role0\nroot\n']);
  });

  test('TestAuthTestCacheReload: permissions survive a restart', () => {
    const terminal = openAuthTerminal(authToken);
    actInline(terminal.driver.run, { type: 'crash', member: 1 });
    pass(terminal, 1);
    actInline(terminal.driver.run, { type: 'restart', member: 1 });
    pass(terminal, 4);
    expect([
      outputOf(terminal, `put foo b ${USER}`),
      outputOf(terminal, `put hoo b ${USER}`),
      outputOf(terminal, 'get foo'),
    ]).toEqual(['OK\n', DENIED, 'Error: etcdserver: user name is empty']);
  });
});

/** Maintenance requests without credentials, with a wrong password, as root and as an ordinary user. */
describe.each(PROVIDERS)('maintenance (%s)', (authToken) => {
  const CALLS = {
    Defragment: { line: 'defrag', refusal: /^Failed to defragment etcd member\[.*\]\. took .*\. \((.*)\)$/, done: /^Finished / },
    Downgrade: {
      line: 'downgrade validate 3.5.0',
      refusal: /^Error: (.*)$/,
      done: /^Downgrade validate success, cluster version 3\.6$/,
    },
    HashKV: { line: 'endpoint hashkv', refusal: /^Failed to get the hash of endpoint .* \((.*)\)$/, done: /^n1:2379, \d+, 2$/ },
    MoveLeader: { line: 'move-leader', refusal: /^Error: (.*)$/, done: /^Leadership transferred from \w+ to \w+$/ },
    Snapshot: { line: 'snapshot save db', refusal: /^Error: rpc error: code = \w+ desc = (.*)$/, done: /^Snapshot saved at db$/ },
    Status: {
      line: 'endpoint status',
      refusal: /^Failed to get the status of endpoint .* \((.*)\)$/,
      done: /^n1:2379, \w+, 3\.6\.14, /,
    },
  };
  const NO_USER_ERROR = 'etcdserver: user name is empty';
  test.each<[string, keyof typeof CALLS, string]>([
    [
      'TestDefragmentWithNoAuth, TestDefragmentWithInvalidAuth, TestDefragmentWithRootAuth, TestDefragmentWithUserAuth',
      'Defragment',
      DENIED,
    ],
    [
      'TestDowngradeWithNoAuth, TestDowngradeWithInvalidAuth, TestDowngradeWithRootAuth, TestDowngradeWithUserAuth',
      'Downgrade',
      DENIED,
    ],
    ['TestHashKVWithNoAuth, TestHashKVWithInvalidAuth, TestHashKVWithRootAuth, TestHashKVWithUserAuth', 'HashKV', DENIED],
    [
      'TestMoveLeaderWithNoAuth, TestMoveLeaderWithInvalidAuth, TestMoveLeaderWithRootAuth, TestMoveLeaderWithUserAuth',
      'MoveLeader',
      DENIED,
    ],
    ['TestSnapshotWithNoAuth, TestSnapshotWithInvalidAuth, TestSnapshotWithRootAuth, TestSnapshotWithUserAuth', 'Snapshot', DENIED],
    ['TestStatusWithNoAuth, TestStatusWithInvalidAuth, TestStatusWithRootAuth, TestStatusWithUserAuth', 'Status', 'done'],
  ])('%s', (_, name, forUser) => {
    const terminal = openAuthTerminal(authToken, name === 'MoveLeader' ? 3 : 1);
    const { line, refusal, done } = CALLS[name];
    let words = line;
    if (name === 'MoveLeader') {
      const leader =
        [1, 2, 3].find((n) => / true, false, /.test(outputOf(terminal, `endpoint status --endpoints=n${n}:2379 ${ROOT}`))) ?? 0;
      const other = new RegExp(`(\\w+), started, n${(leader % 3) + 1},`).exec(outputOf(terminal, `member list ${ROOT}`))?.[1];
      words = `move-leader ${other} --endpoints=n${leader}:2379`;
    }
    const outcomeAs = (userFlag: string): string => {
      const { out, err } = terminal.type(`${words} ${userFlag}`);
      const lines = `${out}${err}`.split('\n');
      if (lines.some((text) => done.test(text))) return 'done';
      return lines.map((text) => refusal.exec(text)?.[1]).find((text) => text !== undefined) ?? lines.join(' ');
    };
    expect(outcomeAs('')).toBe(NO_USER_ERROR);
    expect(outputOf(terminal, `${words} --user invalid:invalid`)).toBe(AUTH_FAILED);
    expect(outcomeAs(USER)).toBe(forUser.replace('Error: ', ''));
    expect(outcomeAs(ROOT)).toBe('done');
  });
});

test('a watch ends if the leader changes during its authentication, as in etcdctl 3.6.14; a watch elsewhere continues', () => {
  const terminal = openAuthTerminal('simple', 3);
  const { run } = terminal.driver;
  const leader =
    [1, 2, 3].find((n) => / true, false, /.test(outputOf(terminal, `endpoint status --endpoints=n${n}:2379 ${ROOT}`))) ?? 0;
  const other = (leader % 3) + 1;
  const start = (...members: readonly number[]) =>
    terminal.start(`watch foo ${ROOT} --endpoints=${members.map((n) => `n${n}:2379`).join(',')}`);
  const moved = start(leader, other);
  const stayed = start(other, leader);
  pass(terminal, 1);
  actInline(run, { type: 'crash', member: leader });
  pass(terminal, 6);
  expect(outputOf(terminal, `put foo b ${ROOT} --endpoints=n${other}:2379`)).toBe('OK\n');
  pass(terminal, 1);
  expect([moved.exit?.code, moved.stdout]).toEqual([5, '']);
  const [firstLine = '', logged = '', ...output] = moved.stderr.split('\n');
  expect(firstLine).toContain('Unavailable desc = etcdserver: leader changed');
  expect(logged).toContain('"msg":"clientv3/retry_interceptor: getToken failed","error":"etcdserver: leader changed"');
  expect(output).toEqual(['watch was canceled (etcdserver: leader changed)', 'Error: watch is canceled by the server', '']);
  expect([stayed.exit, stayed.stdout]).toEqual([undefined, 'PUT\nfoo\nb\n']);
});
