/**
 * Ports of etcd's cluster tests (etcd-io/etcd:tests/common), run at the console. Each title begins with the names of the upstream
 * tests it covers, and tests/scripts/checklists.test.ts checks that none is missing. Auth tests are in upstreamAuth.test.ts and
 * upstreamJwt.test.ts.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { actInline } from '../../src/sim/index.ts';
import { openTerminal, outputOf, pass, type Terminal } from './terminal.ts';

function keysOf(terminal: Terminal, line: string): string {
  return outputOf(terminal, `${line} --keys-only`)
    .split('\n')
    .filter((key) => key !== '')
    .join(' ');
}

function leaderOf(terminal: Terminal, members: readonly number[]): number | undefined {
  return members.find((n) => / true, false, /.test(outputOf(terminal, `--endpoints=n${n}:2379 endpoint status`)));
}

describe('keys', () => {
  test('TestKVPut: a put key is read back once', () => {
    const terminal = openTerminal(3);
    expect(outputOf(terminal, 'put foo bar')).toBe('OK\n');
    expect(JSON.parse(outputOf(terminal, 'get foo -w json'))).toMatchObject({ count: 1, kvs: [{ key: 'Zm9v', value: 'YmFy' }] });
  });

  test('TestKVGet: ranges, limits, revisions and every order', () => {
    const terminal = openTerminal(3);
    for (const key of ['a', 'b', 'c', 'c', 'c', 'foo', 'foo/abc', 'fop']) outputOf(terminal, `put ${key} bar`);
    const all = 'a b c foo foo/abc fop';
    for (const [line, keys] of [
      ['get a', 'a'],
      ['get a --consistency=s', 'a'],
      ['get a c', 'a b'],
      ['get "" --prefix', all],
      ['get "" --prefix --limit=2', 'a b'],
      ['get "" --from-key', all],
      ['get foo --prefix', 'foo foo/abc'],
      ['get foo --from-key', 'foo foo/abc fop'],
      ['get "" --prefix --rev=3', 'a b'],
      ['get "" --prefix --order=ASCEND --sort-by=MODIFY', 'a b c foo foo/abc fop'],
      ['get "" --prefix --order=DESCEND --sort-by=MODIFY', 'fop foo/abc foo c b a'],
      ['get "" --prefix --order=ASCEND --sort-by=CREATE', all],
      ['get "" --prefix --order=DESCEND --sort-by=CREATE', 'fop foo/abc foo c b a'],
      ['get "" --prefix --order=ASCEND --sort-by=VERSION', 'a b foo foo/abc fop c'],
      ['get "" --prefix --order=DESCEND --sort-by=VERSION --limit=1', 'c'],
      ['get "" --prefix --order=DESCEND --sort-by=KEY', 'fop foo/abc foo c b a'],
      ['get "" --prefix --sort-by=VALUE', all],
    ] as const)
      expect(keysOf(terminal, line), line).toBe(keys);
  });

  test('TestKVDelete: a key, a range, a prefix, --from-key, and a missing key', () => {
    const terminal = openTerminal(1);
    const deletion = (line: string) => {
      for (const key of ['a', 'b', 'c', 'c/abc', 'd']) outputOf(terminal, `put ${key} bar`);
      return [outputOf(terminal, `del ${line}`), keysOf(terminal, 'get "" --prefix')];
    };
    expect(deletion('a')).toEqual(['1\n', 'b c c/abc d']);
    expect(deletion('a c --range')).toEqual(['2\n', 'c c/abc d']);
    expect(deletion('c --prefix')).toEqual(['2\n', 'a b d']);
    expect(deletion('c --from-key')).toEqual(['3\n', 'a b']);
    expect(deletion('"" --prefix')).toEqual(['5\n', '']);
    expect(deletion('e')).toEqual(['0\n', 'a b c c/abc d']);
  });

  test('TestKVGetNoQuorum: without a quorum a serializable read works, a linearizable one ends with its deadline', () => {
    const terminal = openTerminal(3);
    outputOf(terminal, 'put foo bar');
    for (const member of [2, 3]) actInline(terminal.driver.run, { type: 'crash', member });
    expect(outputOf(terminal, 'get foo --consistency=s')).toBe('foo\nbar\n');
    expect(outputOf(terminal, 'get foo --command-timeout=3s')).toBe('Error: context deadline exceeded');
  });

  test('TestTxnSucc, TestTxnFail: both branches, several conditions, keys with blanks and quotes', () => {
    const terminal = openTerminal(1);
    outputOf(terminal, 'put key1 value1');
    outputOf(terminal, 'put key2 value2');
    outputOf(terminal, `put 'key "with" blanks' value3`);
    const txn = (...parts: readonly string[][]) =>
      outputOf(terminal, 'txn', parts.map((part) => `${part.join('\n')}${part.length > 0 ? '\n' : ''}\n`).join(''));
    expect(txn(['value("key1") != "value2"', 'value("key2") != "value1"'], ['get key1', 'get key2'], [])).toBe(
      'SUCCESS\n\nkey1\nvalue1\n\nkey2\nvalue2\n',
    );
    expect(
      txn(
        ['version("key1") = "1"', 'version("key2") = "1"'],
        ['get key1', 'get key2', 'put "key \\"with\\" space" "value \\x23"'],
        [],
      ),
    ).toBe('SUCCESS\n\nkey1\nvalue1\n\nkey2\nvalue2\n\nOK\n');
    expect(outputOf(terminal, `get 'key "with" space'`)).toBe('key "with" space\nvalue #\n');
    expect(txn(['version("key \\"with\\" blanks") = "1"'], ['get "key \\"with\\" blanks"'], [])).toBe(
      'SUCCESS\n\nkey "with" blanks\nvalue3\n',
    );
    expect(txn(['version("key") < "0"'], ['put key success'], ['put key fail'])).toBe('FAILURE\n\nOK\n');
    expect(txn(['value("key1") != "value1"'], ['put key1 success'], ['put key1 "fail once"'])).toBe('FAILURE\n\nOK\n');
    expect(outputOf(terminal, 'get key1')).toBe('key1\nfail once\n');
  });

  test('TestWatch: a key, a range, a prefix, from a revision on; in order', () => {
    const received = (words: string, puts: readonly string[], before: readonly string[] = []) => {
      const terminal = openTerminal(1);
      for (const line of before) outputOf(terminal, line);
      const watch = terminal.start(`watch ${words}`);
      pass(terminal, 0.5);
      for (const line of puts) outputOf(terminal, line);
      pass(terminal, 0.5);
      return watch.stdout.trimEnd().split('\n').join(' ');
    };
    expect(received('sample', ['put sample value', 'put other value'])).toBe('PUT sample value');
    expect(received('key --prefix', ['put key1 val1', 'put key2 val2', 'del key1'])).toBe(
      'PUT key1 val1 PUT key2 val2 DELETE key1',
    );
    expect(received('key1 key3', ['put key1 val1', 'put key3 val3', 'put key2 val2'])).toBe('PUT key1 val1 PUT key2 val2');
    const past = ['put etcd revision_1', 'put etcd revision_2', 'put etcd revision_3'];
    expect(received('etcd --rev=3', ['put etcd revision_4'], past)).toBe(
      'PUT etcd revision_2 PUT etcd revision_3 PUT etcd revision_4',
    );
  });
});

describe('leases', () => {
  const grant = (terminal: Terminal, ttl: number) =>
    /^lease (\w+) granted with TTL\((\d+)s\)/.exec(outputOf(terminal, `lease grant ${ttl}`))?.[1] ?? '';

  test('TestLeaseGrantTimeToLive: reports the granted TTL and the keys', () => {
    const terminal = openTerminal(1);
    const id = grant(terminal, 10);
    outputOf(terminal, `put foo bar --lease=${id}`);
    expect(outputOf(terminal, `lease timetolive ${id} --keys`)).toMatch(
      /^lease \w+ granted with TTL\(10s\), remaining\((9|10)s\), attached keys\(\[foo\]\)\n$/,
    );
  });

  test.each([0, 1, 3])('TestLeaseGrantAndList: a list of %i', (count) => {
    const terminal = openTerminal(3);
    const ids = Array.from({ length: count }, () => grant(terminal, 50)).sort();
    expect(outputOf(terminal, 'lease list')).toBe([`found ${count} leases`, ...ids, ''].join('\n'));
  });

  test('TestLeaseGrantTimeToLiveExpired: an expired lease deletes its key', () => {
    const terminal = openTerminal(1);
    const id = grant(terminal, 2);
    outputOf(terminal, `put foo bar --lease=${id}`);
    pass(terminal, 4);
    expect([outputOf(terminal, `lease timetolive ${id}`), outputOf(terminal, 'get foo')]).toEqual([
      `lease ${id} already expired\n`,
      '',
    ]);
  });

  test('TestLeaseGrantKeepAliveOnce: one keep-alive renews the TTL', () => {
    const terminal = openTerminal(1);
    const id = grant(terminal, 4);
    outputOf(terminal, `put foo bar --lease=${id}`);
    pass(terminal, 2.5);
    expect(outputOf(terminal, `lease keep-alive --once ${id}`)).toBe(`lease ${id} keepalived with TTL(4)\n`);
    pass(terminal, 2.5);
    expect(outputOf(terminal, 'get foo')).toBe('foo\nbar\n');
    pass(terminal, 3.5);
    expect(outputOf(terminal, 'get foo')).toBe('');
  });

  test('TestLeaseGrantRevoke: a revoked lease deletes its keys', () => {
    const terminal = openTerminal(1);
    const id = grant(terminal, 100);
    outputOf(terminal, `put foo bar --lease=${id}`);
    expect(outputOf(terminal, `lease revoke ${id}`)).toBe(`lease ${id} revoked\n`);
    expect([outputOf(terminal, 'get foo'), outputOf(terminal, 'lease list')]).toEqual(['', 'found 0 leases\n']);
  });
});

describe('the store', () => {
  test.each(['', ' --physical'])('TestCompact: older revisions cannot be read, and repeating it fails;%s', (flag) => {
    const terminal = openTerminal(1);
    for (const value of [1, 2, 3]) outputOf(terminal, `put key val${value}`);
    expect(outputOf(terminal, 'get key --rev=3')).toBe('key\nval2\n');
    expect(outputOf(terminal, `compact 4${flag}`)).toBe('compacted revision 4\n');
    const refused = 'Error: etcdserver: mvcc: required revision has been compacted';
    expect([outputOf(terminal, 'get key --rev=3'), outputOf(terminal, `compact 4${flag}`)]).toEqual([refused, refused]);
  });

  test('TestDefragOnline: all members, while they serve', () => {
    const terminal = openTerminal(3);
    for (let i = 0; i < 10; i++) outputOf(terminal, `put key${i} value`);
    outputOf(terminal, 'compact 11');
    const line = (n: number) => new RegExp(`^Finished defragmenting etcd member\\[(http://)?n${n}:2379\\]\\. took `);
    const lines = outputOf(terminal, 'defrag --endpoints=n1:2379,n2:2379,n3:2379').trimEnd().split('\n');
    for (const n of [1, 2, 3]) expect(lines[n - 1]).toMatch(line(n));
    expect(keysOf(terminal, 'get key --prefix --limit=1')).toBe('key0');
  });

  test('TestAlarm, TestAlarmlistOnMemberRestart: the NOSPACE alarm survives a restart and lasts until it is disarmed', () => {
    const terminal = openTerminal(1, { quotaBytes: 100 * 1024 });
    const fill = 'x'.repeat(20_000);
    let refused = '';
    for (let i = 0; i < 20 && refused === ''; i++) {
      const output = outputOf(terminal, `put key${i} ${fill}`);
      if (output !== 'OK\n') refused = output;
    }
    expect(refused).toBe('Error: etcdserver: mvcc: database space exceeded');
    expect(outputOf(terminal, 'alarm list')).toMatch(/^memberID:\d+ alarm:NOSPACE \n$/);
    actInline(terminal.driver.run, { type: 'crash', member: 1 });
    pass(terminal, 1);
    actInline(terminal.driver.run, { type: 'restart', member: 1 });
    pass(terminal, 4);
    expect(outputOf(terminal, 'alarm list')).toMatch(/^memberID:\d+ alarm:NOSPACE \n$/);
    expect(outputOf(terminal, 'put key x')).toBe('Error: etcdserver: mvcc: database space exceeded');
    outputOf(terminal, 'del key --prefix');
    const { header } = JSON.parse(outputOf(terminal, 'get key -w json'));
    outputOf(terminal, `compact ${header.revision} --physical`);
    pass(terminal, 1);
    outputOf(terminal, 'defrag');
    expect(outputOf(terminal, 'alarm disarm')).toMatch(/^memberID:\d+ alarm:NOSPACE \n$/);
    expect([outputOf(terminal, 'alarm list'), outputOf(terminal, 'put key x')]).toEqual(['', 'OK\n']);
  });

  const hashes = (terminal: Terminal) =>
    JSON.parse(outputOf(terminal, 'endpoint hashkv --endpoints=n1:2379,n2:2379,n3:2379 -w json')).map(
      ({ HashKV }: { HashKV: { hash: number; compact_revision?: number } }) => [HashKV.hash, HashKV.compact_revision],
    );
  const expectEqualHashes = (terminal: Terminal) => {
    const all = hashes(terminal);
    expect(all).toHaveLength(3);
    expect(all.every((one: unknown) => JSON.stringify(one) === JSON.stringify(all[0]))).toBe(true);
    return all[0][0];
  };

  test('TestEndpointHashKV: members agree, and another store has another hash', () => {
    const terminal = openTerminal(3);
    outputOf(terminal, 'put key1 value1');
    const first = expectEqualHashes(terminal);
    outputOf(terminal, 'put key2 value2');
    expect(expectEqualHashes(terminal)).not.toBe(first);
  });

  test('TestVerifyHashKVAfterCompact: at each revision from the compacted one on', () => {
    const terminal = openTerminal(3);
    for (let i = 0; i < 4; i++) outputOf(terminal, `put key${i % 2} value${i}`);
    outputOf(terminal, 'del key0');
    outputOf(terminal, 'put key0 again');
    for (const revision of [3, 6]) {
      outputOf(terminal, `compact ${revision} --physical`);
      pass(terminal, 0.5);
      expectEqualHashes(terminal);
    }
  });

  test('TestVerifyHashKVAfterTwoCompactsOnTombstone: hashes agree after two compactions at tombstones', () => {
    const terminal = openTerminal(3);
    for (const line of ['put foo 1', 'del foo', 'put foo 2', 'del foo', 'put foo 3']) outputOf(terminal, line);
    for (const revision of [3, 5]) {
      outputOf(terminal, `compact ${revision} --physical`);
      pass(terminal, 0.5);
      expectEqualHashes(terminal);
    }
  });

  test('TestVerifyHashKVAfterCompactOnLastTombstone: hashes agree after compacting at the last tombstone, and after a restart', () => {
    const terminal = openTerminal(3);
    for (const line of ['put foo 1', 'put foo 2', 'del foo']) outputOf(terminal, line);
    outputOf(terminal, 'compact 4 --physical');
    pass(terminal, 0.5);
    expectEqualHashes(terminal);
    actInline(terminal.driver.run, { type: 'crash', member: 2 });
    pass(terminal, 1);
    actInline(terminal.driver.run, { type: 'restart', member: 2 });
    pass(terminal, 4);
    outputOf(terminal, 'put bar 1');
    expectEqualHashes(terminal);
  });

  test('TestVerifyHashKVAfterCompactAndDefrag: a defragmentation changes no hash', () => {
    const terminal = openTerminal(3);
    for (const line of ['put foo 1', 'put foo 2', 'del foo', 'put bar 1']) outputOf(terminal, line);
    outputOf(terminal, 'compact 4 --physical');
    pass(terminal, 0.5);
    const before = expectEqualHashes(terminal);
    outputOf(terminal, 'defrag --endpoints=n1:2379,n2:2379,n3:2379');
    expect(expectEqualHashes(terminal)).toBe(before);
  });
});

describe('members', () => {
  test('TestEndpointStatus, TestStatus: one line per member, with one leader', () => {
    const terminal = openTerminal(3);
    const all = JSON.parse(
      outputOf(terminal, 'endpoint status --endpoints=n1:2379,n2:2379,n3:2379 -w json').replace(/:(\d{15,})/g, ':"$1"'),
    );
    expect(all.map(({ Endpoint }: { Endpoint: string }) => Endpoint.replace('http://', ''))).toEqual([
      'n1:2379',
      'n2:2379',
      'n3:2379',
    ]);
    expect(new Set(all.map(({ Status }: { Status: { leader: string } }) => Status.leader)).size).toBe(1);
    expect(
      all.filter(
        ({ Status }: { Status: { leader: string; header: { member_id: string } } }) => Status.leader === Status.header.member_id,
      ),
    ).toHaveLength(1);
    expect(all[0].Status).toMatchObject({
      version: '3.6.14',
      storageVersion: '3.6.0',
      raftTerm: expect.any(Number),
      dbSize: expect.any(Number),
    });
  });

  test('TestEndpointHealth: every member is healthy', () => {
    const terminal = openTerminal(3);
    const lines = outputOf(terminal, 'endpoint health --endpoints=n1:2379,n2:2379,n3:2379').trimEnd().split('\n').sort();
    for (const [i, line] of lines.entries())
      expect(line).toMatch(new RegExp(`^n${i + 1}:2379 is healthy: successfully committed proposal: took = `));
    expect(lines).toHaveLength(3);
  });

  test('TestWaitLeader, TestWaitLeader_MemberStop: there is a leader, and another one when it stops', () => {
    const terminal = openTerminal(3);
    const first = leaderOf(terminal, [1, 2, 3]) ?? 0;
    expect(first).toBeGreaterThan(0);
    actInline(terminal.driver.run, { type: 'crash', member: first });
    pass(terminal, 5);
    const rest = [1, 2, 3].filter((n) => n !== first);
    expect(rest).toContain(leaderOf(terminal, rest));
  });

  test.each(['', ' --consistency=s', ' --consistency=l'])(
    'TestMemberList, TestMemberListSerializable: lists all members;%s',
    (flag) => {
      const terminal = openTerminal(3);
      const { members } = JSON.parse(outputOf(terminal, `member list -w json${flag}`));
      expect(members.map(({ name }: { name: string }) => name).sort()).toEqual(['n1', 'n2', 'n3']);
      expect(
        members.every(
          ({ clientURLs, isLearner = false }: { clientURLs: string[]; isLearner?: boolean }) =>
            clientURLs.length === 1 && !isLearner,
        ),
      ).toBe(true);
    },
  );

  test('TestMemberListSerializable: only a serializable list works without a quorum', () => {
    const terminal = openTerminal(3);
    for (const member of [2, 3]) actInline(terminal.driver.run, { type: 'crash', member });
    pass(terminal, 3);
    expect(outputOf(terminal, 'member list --consistency=s').trimEnd().split('\n')).toHaveLength(3);
    expect(outputOf(terminal, 'member list --command-timeout=3s')).toMatch(/^Error: /);
  });

  const ADDRESS = '--peer-urls=http://n5:2380';
  test.each([
    ['a learner, before they have known each other for five seconds', ' --learner', 0, 'Error: etcdserver: unhealthy cluster'],
    ['a voter, then', '', 0, 'Error: etcdserver: unhealthy cluster'],
    ['a voter, after', '', 6, 'added to'],
    ['a learner, after', ' --learner', 6, 'added as learner to'],
  ])('TestMemberAdd: %s', (_, flag, seconds, answer) => {
    const terminal = openTerminal(3);
    pass(terminal, seconds);
    expect(outputOf(terminal, `member add n5 ${ADDRESS}${flag}`)).toContain(answer);
  });

  test('TestMemberRemove: an unknown member, before and after members are connected long enough, and the serving member', () => {
    const terminal = openTerminal(3);
    const idOf = (n: number) => new RegExp(`(\\w+), started, n${n},`).exec(outputOf(terminal, 'member list'))?.[1] ?? '';
    const leader = leaderOf(terminal, [1, 2, 3]) ?? 0;
    const [second, third] = [1, 2, 3].filter((n) => n !== leader);
    expect(outputOf(terminal, 'member remove 1234')).toBe('Error: etcdserver: member not found');
    pass(terminal, 6);
    expect(outputOf(terminal, `member remove ${idOf(second ?? 0)} --endpoints=n${leader}:2379`)).toMatch(
      /^Member [ \w]{16} removed from cluster [ \w]{16}\n$/,
    );
    expect(outputOf(terminal, `member list --endpoints=n${leader}:2379`).trimEnd().split('\n')).toHaveLength(2);
    const own = new RegExp(`(\\w+), started, n${third},`).exec(outputOf(terminal, `member list --endpoints=n${leader}:2379`))?.[1];
    expect(outputOf(terminal, `member remove ${own} --endpoints=n${third}:2379`)).toMatch(
      /^(Member [ \w]{16} removed|Error: etcdserver: server stopped)/,
    );
  });
});
