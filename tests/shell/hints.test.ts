/**
 * The hints that accompany etcdctl's output at the prompt. They never change the output itself.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { utf8Decode } from '../../src/base/index.ts';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { type Hint, isHostProgram } from '../../src/console/index.ts';
import { ROOT } from '../../src/console/parse/commandTable.ts';
import { ENGLISH, formatHint, loadMessages } from '../../src/i18n/index.ts';
import { SECOND } from '../../src/sim/index.ts';

const CHINESE = await loadMessages('zh');

function openPrompt(members = 1) {
  let output = { out: '', err: '', hints: [] as readonly Hint[] };
  const terminal = new Terminal({
    members,
    onDone: ({ stdout, stderr, hints }) => {
      output = { out: output.out + utf8Decode(stdout), err: output.err + utf8Decode(stderr), hints: [...output.hints, ...hints] };
    },
  });
  return async (text: string) => {
    output = { out: '', err: '', hints: [] };
    await terminal.enter(text, 2 * SECOND);
    // Every hint has words in both languages.
    for (const hint of output.hints) expect(formatHint(CHINESE, hint)).toMatch(/[\u4e00-\u9fff]/);
    return { ...output, hint: output.hints.map((hint) => formatHint(ENGLISH, hint)).join(' | ') };
  };
}

test('common address forms reach a member, in etcdctl and curl', async () => {
  const enter = openPrompt(3);
  await enter('put k v');
  for (const address of [
    '127.0.0.1:2379',
    'http://localhost:2379',
    ':2379',
    'http://n1:2379/',
    'N2:2379',
    '0.0.0.0:2379',
    '[::1]:2379',
  ])
    expect(await enter(`--endpoints=${address} get k`), address).toMatchObject({ out: 'k\nv\n', hint: '' });
  for (const address of ['127.0.0.1:2379', 'http://localhost:2379', 'n3:2379'])
    expect((await enter(`curl -s ${address}/health`)).out, address).toContain('"health":"true"');
  // A path without a scheme is part of the port, for Go; other ports and hosts are nobody's.
  for (const address of ['n1:2379/', 'localhost:22379', '10.0.0.1:2379']) {
    const { hint } = await enter(`--endpoints=${address} --command-timeout=100ms get k`);
    expect(hint, address).toBe(`No member listens on ${address}. The endpoints are n1:2379, n2:2379, n3:2379.`);
  }
  // What the library logs of a failed attempt names the address that was typed.
  expect((await enter('--endpoints=localhost:2379 --command-timeout=1us put k v')).err).toContain('/localhost:2379"');
});

test('large values: a pipe is limited by the request size, an argument by the system limit', async () => {
  const enter = openPrompt();
  const limit = (await enter("head -c 2000000 /dev/zero | tr '\\0' x | etcdctl put big")).err;
  expect(limit).toContain('etcdserver: request is too large');
  const { err, hint } = await enter(`etcdctl put big "$(head -c 131072 /dev/zero | tr '\\0' x)"`);
  expect([err, hint]).toEqual([
    'bash: /usr/local/bin/etcdctl: Argument list too long\n',
    expect.stringContaining('on standard input'),
  ]);
  expect((await enter(`etcdctl put big "$(head -c 131071 /dev/zero | tr '\\0' x)"`)).out).toBe('OK\n');
});

test('an empty result gets a hint about the query', async () => {
  const enter = openPrompt();
  expect((await enter('get "" --prefix')).hint).toBe('The store is empty.');
  await enter('put k v');
  await enter('put /r 1');
  for (const [line, hint] of [
    ['get nosuch', /^Key nosuch does not exist: /],
    ['get k --rev=1', /^k did not exist at revision 1/],
    ['get "" --prefix --rev=1', /^At revision 1 the store was empty/],
    ['get a b', /^There is no key from a up to b \(exclusive\)/],
    ['get a b --keys-only', /^There is no key from a up to b/],
    ['get z a', /^Two arguments are a range, not two keys\. This one is empty, because a does not sort after z/],
    ['get j --prefix', /^No key begins with j/],
    ['get k --prefix --rev=1', /^At revision 1 no key began with k/],
    ['get x --from-key', /^There is no key from x on/],
    ['get k --min-mod-rev=99', /within these revision bounds/],
    ['get x --consistency=s', /^Key x does not exist\. This serializable read used the member’s local store/],
  ] as const)
    expect(await enter(line), line).toMatchObject({ out: '', err: '', hint: expect.stringMatching(hint) });
  expect((await enter('get a z --keys-only')).hint).toBe('');
});

test('programs and files of a real machine get a hint to their equivalent', async () => {
  const enter = openPrompt();
  for (const [line, err, hint] of [
    ['./etcd --name infra0', 'bash: ./etcd: No such file or directory\n', /fault start N$/],
    ['nohup ./etcd > etcd.log 2>&1 &', '[1] 1001\n[1]+  Exit 127                nohup ./etcd > etcd.log 2>&1\n', /fault start N$/],
    ['wget https://example.com/etcd.tar.gz', 'bash: wget: command not found\n', /nothing to install/],
    ['tar xzvf etcd.tar.gz', 'bash: tar: command not found\n', /nothing to install/],
    ['cd /tmp && ./etcd', 'bash: ./etcd: No such file or directory\n', /fault start N$/],
    ['kill -9 4711', 'bash: kill: (4711) - No such process\n', /fault stop N$/],
    ['less nohup.out', 'less: nohup.out: No such file or directory\n', /“Server log”/],
    ['systemctl status etcd', 'bash: systemctl: command not found\n', /“Server log”/],
    ['sudo systemctl stop etcd', 'bash: systemctl: command not found\n', /fault shutdown N$/],
    ['journalctl -u etcd', 'bash: journalctl: command not found\n', /“Server log”/],
    ['cat nohup.out', 'cat: nohup.out: No such file or directory\n', /“Server log”/],
    ['ssh etcd-0 /usr/local/bin/etcdctl put a "b c"', 'bash: ssh: command not found\n', /: etcdctl put a 'b c'$/],
    ['kubectl exec -it etcd-0 -- sh', 'bash: kubectl: command not found\n', /endpoint status --endpoints=n1:2379/],
    ['iptables -A INPUT -j DROP', 'bash: iptables: command not found\n', /Cut and heal links.*adds latency/],
    ['curl -L https://example.com', 'curl: (6) Could not resolve host: example.com\n', /Only the members/],
  ] as const)
    expect(await enter(line), line).toMatchObject({ err, hint: expect.stringMatching(hint) });
});

test.each(['less', 'more'])('%s prints a file or a pipe, and says that it does not page', async (pager) => {
  const enter = openPrompt();
  await enter('seq 2 > a.txt');
  for (const line of [`${pager} a.txt`, `${pager} +G a.txt`, `seq 2 | ${pager}`])
    expect(await enter(line), line).toMatchObject({ out: '1\n2\n', err: '', hint: expect.stringContaining('does not page') });
  expect((await enter(`${pager} b.txt`)).err).toBe(`${pager}: b.txt: No such file or directory\n`);
});

test('obsolete etcdctl commands and flags get a hint to the current ones', async () => {
  const enter = openPrompt();
  for (const [line, replacement] of [
    ['etcdctl ls /app', 'get /app --prefix --keys-only'],
    ['set /app/name etcd', 'put /app/name etcd'],
    ['set name "a b"', "put name 'a b'"],
    ['etcdctl rm --recursive /app', 'del /app/ --prefix'],
    ['etcdctl mkdir /app/', 'put /app/NAME VALUE'],
    ['cluster-health', 'endpoint health --cluster'],
    ['snapshot restore a.db', 'etcdutl snapshot restore a.db'],
    ['get /app --recursive', '--prefix'],
    ['get a --peers=n1:2379', '--endpoints'],
  ] as const)
    expect((await enter(line)).hint, line).toMatch(new RegExp(`belongs to an older etcdctl\\. Use: ${replacement}$`));
  // The shell has its own ls, for its own files.
  expect((await enter('ls /app')).hint).toContain('get /app --prefix --keys-only');
  expect((await enter('set -- a b; echo $2')).out).toBe('b\n');
});

test('lookalike characters are stored as typed, with a hint', async () => {
  const enter = openPrompt();
  expect(await enter('put k “hello”')).toMatchObject({
    out: 'OK\n',
    hint: expect.stringMatching(/treats “ as an ordinary character.* Use "/),
  });
  expect((await enter('get k --print-value-only')).out).toBe('“hello”\n');
  for (const [line, hint] of [
    ['put k ‘a’', /treats ‘ as an ordinary character.* Use '/],
    ['get k –prefix', /^–prefix .* Use --prefix/],
    ['get k —prefix', /^—prefix .* Use --prefix/],
    ['get\u00a0k', /U\+00A0/],
    ['get k\u3000-w json', /U\+3000/],
    ['put 名字\u3000张三', /^The line contains .*U\+3000[^\n]*$/],
    ['put\u3000名字 张三', /U\+3000/],
    ['put 名字 张三\u3000--prev-kv', /U\+3000/],
    ['put 名字 张三\u3000', /U\+3000/],
    ['del 名字\u2003张三', /U\+2003/],
    ['get なまえ\u00a0--prefix | cat', /U\+00A0/],
    ['txn\n\nput 名字\u3000张三\n\n\n', /U\+3000/],
    ['ｇｅｔ k', /^ｇ is a full-width character\. The command line expects g/],
    ['get k --limit＝1', /^＝ is a full-width character\. The command line expects =/],
    ['put k ”a"', /treats ” as an ordinary character/],
  ] as const)
    expect((await enter(line)).hint, line).toMatch(hint);
  // No hint where they are intended: in quotes, as an apostrophe, in Chinese.
  for (const line of [
    'put k "“a”"',
    'put k it’s',
    'put k 你好，世界',
    'put 名字 张\u3000三',
    'put k v # 名字\u3000张三',
    'put k a–b',
  ])
    expect(await enter(line), line).toMatchObject({ out: 'OK\n', hint: '' });
});

test('arguments that etcdctl ignores', async () => {
  const enter = openPrompt();
  for (const [line, hint] of [
    ['put k hello world', 'etcdctl ignored world. Try: put k "hello world"'],
    ['put k it costs $ 5', `etcdctl ignored costs $ 5. Try: put k 'it costs $ 5'`],
    ['endpoint status n1:2379', 'etcdctl ignored n1:2379. Try: endpoint status --endpoints=n1:2379'],
    ['get k l m', 'etcdctl ignored m.'],
    ['member list all', 'etcdctl ignored all.'],
  ] as const)
    expect((await enter(line)).hint, line).toContain(hint);
  expect((await enter('get k --print-value-only')).out).toBe('it\n');
});

test('txn hints at the intended comparison, operation or empty line', async () => {
  const enter = openPrompt();
  await enter('put key1 a');
  for (const [lines, hint] of [
    ['mod("key1") > 0\n\nget key1\n\n\n', 'mod("key1") > "0"'],
    ['value("key1") == "a"\n\nget key1\n\n\n', 'value("key1") = "a"'],
    ['value(key1)=a\n\nget key1\n\n\n', 'value("key1") = "a"'],
    ['value(“key1”) = “a”\n\nget key1\n\n\n', 'value("key1") = "a"'],
    ["createRevision('key1') > '0'\n\nget key1\n\n\n", 'create("key1") > "0"'],
    ['mod("key1") > "0"\nput key1 x\n\n', 'missing before put key1 x'],
    ['\ndelete key1\n\n\n', 'del key1'],
    ['\nvalue("key1") = "a"\n\n\n', 'Comparisons go before the first empty line'],
    ['\nput key1 hello world\n\n\n', 'put key1 "hello world"'],
  ] as const)
    expect((await enter(`txn -i\n${lines}`)).hint, lines).toContain(hint);
  expect((await enter('txn <<EOF\nvalue("key1") = "a"\n\nget key1\nEOF')).hint).toMatch(/^A txn has three blocks/);
});

test('etcdutl reads what snapshot save wrote', async () => {
  const enter = openPrompt();
  await enter('put a 1\nput b 1\ndel b');
  expect(await enter('etcdutl snapshot status a.db')).toMatchObject({ err: 'Error: stat a.db: no such file or directory\n' });
  await enter('snapshot save a.db');
  expect((await enter('etcdutl snapshot status a.db')).out).toMatch(/^[\da-f]+, 4, 1, \d+ B, 3\.6\.0\n$/);
  // Once more with the shell, where it is a file among others.
  expect((await enter('cp a.db b.db; etcdutl snapshot status b.db -w json')).out).toMatch(/"revision":4,"totalKey":1,/);
  expect((await enter('etcdutl snapshot status b.db --write-out=table')).out).toContain('| TOTAL KEYS |');
  const restored = await enter('etcdutl snapshot restore a.db --data-dir=new.etcd');
  expect(restored.err).toMatch(/restoring snapshot[\s\S]*"data-dir": "new\.etcd"[\s\S]*restored snapshot/);
  expect(restored.hint).toBe('');
  expect((await enter('etcdutl snapshot restore b.db --data-dir=new.etcd')).err).toBe(
    'Error: data-dir "new.etcd" not empty or could not be read\n',
  );
  expect(
    (await enter('mkdir c.etcd; etcdutl snapshot restore b.db --data-dir=c.etcd; ls new.etcd/member c.etcd/member/snap')).out,
  ).toBe('c.etcd/member/snap:\n0000000000000001-0000000000000001.snap\ndb\n\nnew.etcd/member:\nsnap\nwal\n');
  expect((await enter('etcdutl snapshot status c.etcd/member/snap/db')).out).toMatch(/^[\da-f]+, 4, 1, /);
  expect((await enter('etcdutl defrag --data-dir=n1.etcd')).hint).toMatch(/ online equivalent: etcdctl defrag$/);
  expect((await enter('etcdutl status')).err).toBe(
    'Error: unknown command "status" for "etcdutl"\nRun \'etcdutl --help\' for usage.\nError: unknown command "status" for "etcdutl"\n',
  );
  expect((await enter('echo x > x.db; etcdutl snapshot status x.db')).err).toBe('Error: invalid database\n');
});

test('a file is saved at its path, or the missing directory is named', async () => {
  const paths = [
    '~/a.db',
    '$PWD/b.db',
    '"$HOME/c.db"',
    '/opt/backup.db',
    '/tmp/d.db',
    '/var/backups/e.db',
    './f.db',
    '../root/g.db',
  ];
  // Once before there is a shell, and once with it.
  for (const setupLine of ['true', 'cd /tmp | cat']) {
    const enter = openPrompt();
    await enter(setupLine);
    for (const path of paths) expect((await enter(`snapshot save ${path}`)).out, path).toMatch(/^Snapshot saved at [./]/);
    for (const path of paths) expect((await enter(`etcdutl snapshot status ${path}`)).out, path).toMatch(/^[\da-f]+, 1, 0, /);
    expect((await enter('ls ~')).out).toBe('a.db\nb.db\nc.db\nf.db\ng.db\n');
    for (const path of ['/backup/a.db', '/var/x/y/a.db', 'old/a.db']) {
      const folder = path.replace(/\/a\.db$/, '');
      expect(await enter(`etcdctl snapshot save ${path}`)).toMatchObject({
        err: `Error: could not open ${path}.part (open ${path}.part: no such file or directory)\n`,
        hint: `The directory does not exist. Create it with mkdir -p ${folder}`,
      });
      await enter(`sudo mkdir -p ${folder}`);
      expect((await enter(`etcdctl snapshot save ${path}`)).out).toContain(`Snapshot saved at ${path}\n`);
    }
  }
});

test('a hint about the environment is shown once', async () => {
  const enter = openPrompt();
  const hint = 'Certificates are not checked here: the members use plain HTTP.';
  expect((await enter('etcdctl --cacert=ca.pem put a 1\nfor i in 1 2; do curl -ks https://n1:2379/health; done')).hint).toBe(hint);
  expect((await enter('etcdctl --cacert=ca.pem get b')).hint).toMatch(/^Key b does not exist/);
});

test('placeholders are named, and nothing runs', async () => {
  const enter = openPrompt();
  for (const [line, err, names] of [
    ['snapshot save <file>', "bash: syntax error near unexpected token `newline'\n", '<file>'],
    ['etcdctl member remove <member ID> -w json', 'bash: member ID: No such file or directory\n', '<member ID>'],
    ['etcdctl --endpoints=<host>:2379 put <key> <值>', 'bash: host: No such file or directory\n', '<host> and <key> and <值>'],
    ['etcdctl get <key> | wc -l', "bash: syntax error near unexpected token `|'\n", '<key>'],
  ] as const)
    expect(await enter(line), line).toMatchObject({
      out: '',
      err,
      hint: expect.stringMatching(new RegExp(`^${names} (is a|are) placeholder`)),
    });
  // In quotes, in a text, and around the names of files they mean themselves.
  expect((await enter('put a "<b>"; put b <<E\n<html> x\nE\necho c > f; cat <f >g; cat g')).out).toBe('OK\nOK\nc\n');
});

test('a full store lists the recovery steps in order', () => {
  expect(formatHint(ENGLISH, { code: 'refused', error: 'noSpace' })).toMatch(/compaction .*, defrag .*, alarm disarm/);
  expect(formatHint(CHINESE, { code: 'refused', error: 'noSpace' })).toMatch(/compaction .*defrag .*alarm disarm/);
});

test('no abbreviation of an etcdctl command is taken for a missing program', () => {
  const prefixes = ROOT.children.flatMap(({ name }) => Array.from(name, (_, at) => name.slice(0, at + 1)));
  expect(prefixes.filter(isHostProgram)).toEqual([]);
});

test('Tab replaces a member name with its id', async () => {
  const enter = openPrompt(3);
  for (const line of ['member remove n2', 'member promote n2', 'move-leader n2'])
    expect(await enter(line)).toMatchObject({
      err: expect.stringContaining('ParseUint'),
      hint: expect.stringMatching(/Tab after n2 /),
    });
});

test('a name, flag or ID from another tool gets the spelling that etcdctl takes', async () => {
  const enter = openPrompt();
  const txn = (compare: string) => `etcdctl txn <<'EOF'\n${compare}\n\n\n\nEOF`;
  for (const [line, hint] of [
    [txn('create_revision("a") = "0"'), 'Did you mean: create("a") = "0"'],
    [txn('mod-rev("b") > 3'), 'Did you mean: mod("b") > "3"'],
    ['lock job --timeout=1s', ': timeout 1 etcdctl lock job'],
    ['watch --timeout 500ms a', ': timeout 0.5 etcdctl watch a'],
    ['elect e me --wait', ': timeout SECONDS etcdctl elect e me'],
    ['get a --timeout=1s', '--command-timeout'],
    ['unlock job', 'To release a lock, press Ctrl-C'],
    ['etcdctl resign e', 'To step down, press Ctrl-C'],
    ['get a --revision=3', 'Did you mean --rev?'],
    ['get a --min_mod_revision 3', 'Did you mean --min-mod-rev?'],
    ['get a --value-only', 'Did you mean --print-value-only?'],
    ['lease ttl 1f --keys', ': lease timetolive 1f --keys'],
    ['lease keepalive 1f', ': lease keep-alive 1f'],
    ['-w table member ls', ': -w table member list'],
    ['endpoint helth', ': endpoint health'],
    ['lease grant --ttl=10', ': lease grant 10'],
    ['compaction --revision 3', ': compaction 3'],
    ['member remove 10276657743932975437', 'hexadecimal: 8e9e05c52164694d'],
  ] as const)
    expect.soft((await enter(line)).hint, line).toContain(hint);
  for (const line of ['lease', 'lease banana']) expect((await enter(line)).hints).toEqual([]);

  const decimal = /"ID":(\d+)/.exec((await enter('lease grant 600 -w json')).out)?.[1];
  for (const command of ['put a 1 --lease=', 'lease revoke ']) {
    const hex = (await enter(command + decimal)).hint.split('hexadecimal: ')[1];
    expect((await enter(command + hex)).out).toMatch(/OK|revoked/);
  }
});

test('a hint proposes only flags that the command has', async () => {
  const enter = openPrompt();
  expect((await enter('elect e a --ttl=30')).hint).toBe('elect --help lists its flags.');
  expect((await enter('member list --recursive')).hint).toBe('member list --help lists its flags.');
  expect((await enter('get a --recursive')).hint).toMatch(/Use: --prefix$/);
  expect((await enter('get a -o json')).hint).toMatch(/Use: -w$/);
});

test('another word of lease grant is no lease ID', async () => {
  const enter = openPrompt();
  await enter("ID=$(etcdctl lease grant 60 | awk '{print $3}'); EMPTY=");
  for (const line of ['put k v --lease=$ID', 'lease revoke $ID'])
    expect((await enter(line)).hint, line).toMatch(/^“granted” is not a lease ID. The ID is the second word/);
  expect((await enter('put k v --lease=$EMPTY')).hint).toMatch(/^The lease ID is empty/);
  expect((await enter('put k v --lease=$UNSET')).hints).toMatchObject([{ code: 'unset' }]);
});

test('curl lists the endpoints if its address is no member’s', async () => {
  const enter = openPrompt(3);
  for (const address of ['192.168.1.10:2379', 'n7:2379', 'n1:2378'])
    expect((await enter(`curl -s http://${address}/health`)).hint).toBe(
      `No member listens on ${address}. The endpoints are n1:2379, n2:2379, n3:2379.`,
    );
  await enter('fault stop 1');
  for (const address of ['n1:2379', 'localhost:2379']) expect((await enter(`curl ${address}/health`)).hints).toEqual([]);
});

test('a command that only renews its lease is interrupted after the timeout', async () => {
  const enter = openPrompt();
  for (const line of ['elect svc a', 'lock l', 'lease keep-alive $(etcdctl lease grant 10 | cut -d" " -f2)'])
    expect((await enter(`${line}\nput a b`)).hints.at(-1), line).toMatchObject({ code: 'interrupted', seconds: 2 });
  expect((await enter('lock m sleep 30\nput a b')).out).toBe('OK\n');
});

test('a syntax error of jq has its position in the typed filter', async () => {
  const enter = openPrompt();
  expect((await enter("echo {} | jq '.a | .b +* 3'")).err).toBe(
    'jq: error: Unexpected token STAR at position 9\njq: 1 compile error\n',
  );
});

test('cd - returns to the folder of an earlier line', async () => {
  const enter = openPrompt();
  await enter('cd /tmp');
  await enter('cd /etc');
  expect((await enter('cd -')).out).toBe('/tmp\n');
  expect((await enter('echo $OLDPWD; pwd')).out).toBe('/etc\n/tmp\n');
});
