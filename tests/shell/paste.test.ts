/**
 * Pastes from tutorials, issues and scripts, at the prompt of a simulated cluster. Each case checks the output or the final
 * contents of the store. A refused paste leaves the store unchanged, wherever its error is.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaled } from '../scale.ts';
import { openPrompt, readTutorial } from './support.ts';

/** Printed by all commands of a paste, one after the other. */
async function printed(text: string, members = 1): Promise<string> {
  const entered = await openPrompt(members).paste(text);
  return entered.map(({ out, err }) => out + err).join('');
}

describe('a session copied from a terminal', () => {
  test('a tutorial runs as it is printed', async () => {
    const prompt = openPrompt();
    const entered = await prompt.paste(readTutorial());
    expect(entered.map(({ line }) => line)).toEqual([
      './etcdctl put name etcd',
      './etcdctl get name',
      './etcdctl del name',
      './etcdctl get name',
      './etcdctl put "/cron/jobs/job1" "{...job1}"',
      './etcdctl put "/cron/jobs/job2" "{...job2}"',
      './etcdctl get "/cron/jobs/job1"',
      './etcdctl get "/cron/jobs" --prefix',
    ]);
    // What was printed is what the tutorial says.
    const answers = readTutorial()
      .split('\n')
      .filter((line) => line !== '' && !line.startsWith('root@'));
    expect(entered.map(({ out }) => out).join('')).toBe(answers.map((line) => `${line}\n`).join(''));
    expect(await prompt.store()).toEqual({ '/cron/jobs/job1': '{...job1}', '/cron/jobs/job2': '{...job2}' });
  });

  test.each<[string, string, Record<string, string>]>([
    ['$', '$ etcdctl put a 1\nOK\n$ etcdctl put b 2\nOK\n', { a: '1', b: '2' }],
    ['a root prompt', '# etcdctl put a 1\nOK\n# etcdctl get a\na\n1\n', { a: '1' }],
    ['brackets', '[root@node1 ~]# ETCDCTL_API=3 etcdctl put a 1\nOK\n[root@node1 ~]# \n', { a: '1' }],
    ['zsh', 'me@mac ~ % sudo etcdctl put a 1\nOK\n', { a: '1' }],
    ['an arrow', '➜  etcd git:(main) ✗ etcdctl put a 1\nOK\n➜  ~ etcdctl put b 2\n', { a: '1', b: '2' }],
    ['another system', 'C:\\etcd> etcdctl.exe put a 1\nOK\n', { a: '1' }],
    ['another system, without a blank', 'C:\\etcd>.\\etcdctl.exe put a 1\nOK\nC:\\etcd>etcdctl put b 2\n', { a: '1', b: '2' }],
    ['another shell of it', 'PS C:\\Users\\me> .\\etcdctl.exe put a 1\nOK\n', { a: '1' }],
    ['another system, without its prompt', 'C:\\etcd\\etcdctl.exe put a 1\n.\\etcdctl put b "c\\d"', { a: '1', b: 'c\\d' }],
    ['a sign of mail and of shells', '> etcdctl put a 1\nOK\n> etcdctl put b 2\nOK\n', { a: '1', b: '2' }],
    ['variables of another shell', '$env:V = "1"\netcdctl put a $V', { a: '1' }],
    ['the source of a page', '```bash\n$ etcdctl put a 1\n$ etcdctl put b 2\n```\n', { a: '1', b: '2' }],
    ['the same without prompts', '```\nput a 1\nOK\n```', { a: '1' }],
    ['brackets without a blank', '[root@host ~]#etcdctl put a 1\nOK\n[root@host ~]#', { a: '1' }],
    ['a folder and an angle', '~/etcd main ❯ etcdctl put a 1\nOK\n~/etcd main ❯ ', { a: '1' }],
    ['further in', '    $ etcdctl put a 1\n    OK\n    $ etcdctl put b 2\n', { a: '1', b: '2' }],
    ['a container', '/ # etcdctl put a 1\nOK\n/ # /usr/local/bin/etcdctl put b 2\nOK\n', { a: '1', b: '2' }],
    ['this console', 'n1 $ put a 1\nOK\nn2 $ put b 2\nOK\n', { a: '1', b: '2' }],
    ['a comment above', '# write a key\n$ etcdctl put a 1\nOK\n', { a: '1' }],
    [
      'lines that go on',
      '$ etcdctl put a \\\n>   1\nOK\n$ for i in 2 3; do\n> etcdctl put k$i $i\n> done\nOK\nOK\n',
      { a: '1', k2: '2', k3: '3' },
    ],
    ['a value that looks like a prompt', "put a 'one\n$ etcdctl del a\n'\n", { a: 'one\n$ etcdctl del a\n' }],
    ['comments are none', '# etcdctl del a --prefix\netcdctl put a 1\n', { a: '1' }],
    ['carriage returns and tabs', '$ etcdctl\tput a 1\r\nOK\r\n$ etcdctl put\t键 值\r\n', { a: '1', 键: '值' }],
  ])('%s', async (_, text, store) => {
    const prompt = openPrompt();
    await prompt.paste(text);
    expect(await prompt.store()).toEqual(store);
  });

  test.each<[string, string, readonly string[]]>([
    ['of puts and gets', 'etcdctl put a 1\nOK\netcdctl get a\na\n1\n\netcdctl del a\n1\n', ['put a 1', 'get a', 'del a']],
    ['of a prefix', 'get /a --prefix\n/a/1\nx\n/a/2\ny\nput b 1\nOK', ['get /a --prefix', 'put b 1']],
    [
      'in a table',
      'etcdctl member list -w table\n+----+\n| ID |\n+----+\n| 8e |\n+----+\netcdctl version\netcdctl version: 3.5.0\nAPI version: 3.5\n',
      ['member list -w table', 'version'],
    ],
    [
      'of a backup',
      'snapshot save a.db\n{"level":"info","msg":"saved"}\nSnapshot saved at a.db\netcdutl snapshot status a.db -w table\n+------+\n| HASH |\n+------+\ncurl -s n1:2379/health | cat\n{"health":"true"}\netcdutl snapshot restore a.db\n2024-01-01T00:00:00Z\tinfo\trestoring snapshot',
      [
        'snapshot save a.db',
        'etcdutl snapshot status a.db -w table',
        'curl -s n1:2379/health | cat',
        'etcdutl snapshot restore a.db',
      ],
    ],
    ['that are commands', 'get put\nput a 1\nget b --prefix\nbob=1\n', ['get put', 'put a 1', 'get b --prefix', 'bob=1']],
    ['that are mistakes', 'etcdctl put a 1\nectdctl put b 2', ['put a 1', 'ectdctl put b 2']],
  ])('answers without a prompt around them are no commands: %s', async (_, text, lines) => {
    const entered = await openPrompt().paste(text);
    expect(entered.map(({ line }) => line.replace(/^etcdctl /, ''))).toEqual(lines);
  });

  test('a transaction, copied with the headings that it printed', async () => {
    const prompt = openPrompt();
    const [, txn] = await prompt.paste(
      '$ etcdctl put user1 bad\nOK\n$ etcdctl txn --interactive\n\ncompares:\nvalue("user1") = "bad"\n\nsuccess requests (get, put, delete):\ndel user1\n\nfailure requests (get, put, delete):\nput user1 good\n\nSUCCESS\n\n1\n$ etcdctl put b 1\n',
    );
    expect(txn?.out.endsWith('SUCCESS\n\n1\n')).toBe(true);
    expect(await prompt.store()).toEqual({ b: '1' });
  });
});

describe('a shell', () => {
  test.each<[string, string, Record<string, string>]>([
    ['a here-string', `put k a\ntxn <<<'version("k") > "0"\n\nput k yes\n\nput k no\n\n'`, { k: 'yes' }],
    ['a here-document', 'etcdctl txn <<EOF\nversion("k") = "0"\n\nput k yes\n\nput k no\n\nEOF\n', { k: 'yes' }],
    ['a quoted here-document', "cat <<'EOF' | etcdctl put k\n$HOME `x`\nEOF\n", { k: '$HOME `x`\n' }],
    ['an indented one', 'if true; then\n\tcat <<-EOF | put k\n\t\tv\n\tEOF\nfi', { k: 'v\n' }],
    [
      'for, with bare commands',
      'for i in 1 2 3; do\n  put key$i value$i\ndone',
      { key1: 'value1', key2: 'value2', key3: 'value3' },
    ],
    ['while', 'i=0\nwhile [ $i -lt 2 ]; do\n  i=$((i+1))\n  etcdctl put k$i $i\ndone', { k1: '1', k2: '2' }],
    ['until', 'until etcdctl get k | grep -q v; do etcdctl put k v; done', { k: 'v' }],
    ['while read', "printf 'a 1\\nb 2\\n' > f\nwhile read -r k v; do etcdctl put /$k $v; done < f", { '/a': '1', '/b': '2' }],
    ['&& and ||', 'put a 1 && put b 2 || put c 3\nfalse && put d 4\nfalse || put e 5', { a: '1', b: '2', e: '5' }],
    ['if', 'if etcdctl get a | grep -q .; then put b 1; else put c 1; fi', { c: '1' }],
    ['case', 'X=two\ncase $X in\n  one) put a 1;;\n  t*) put b 2;;\nesac', { b: '2' }],
    ['substitution', 'put a 1\nput b "$(etcdctl get a --print-value-only)+`echo 1`"', { a: '1', b: '1+1' }],
    ['variables live on', 'N=5; M=6\nput k $N$M\nput j "$' + '{N:-x}$' + '{Z:-y}"', { k: '56', j: '5y' }],
    ['arrays', 'KEYS=(a "b c")\nfor k in "$' + '{KEYS[@]}"; do put "$k" 1; done', { a: '1', 'b c': '1' }],
    ['functions', 'save() {\n  etcdctl put "$1" "$2"\n}\nsave a 1\nsave b 2 | cat', { a: '1', b: '2' }],
    [
      'a definition among others is not said again',
      'if true; then f() { put $1 1; }; put n "$(get n | wc -l)"; fi\necho | cat\necho | cat',
      { n: '0' },
    ],
    ['a command over lines with a variable', 'KEY=k\netcdctl \\\n  put $KEY \\\n  v', { k: 'v' }],
    ['files', 'echo v > f\nput k < f\ncat f f | put j', { k: 'v\n', j: 'v\nv\n' }],
    [
      'by its path, as root',
      '/opt/etcd/etcdctl put a 1; sudo -E ./etcdctl put b 2; sudo ETCDCTL_API=3 etcdctl put c 3',
      { a: '1', b: '2', c: '3' },
    ],
    [
      'inside a container',
      'docker exec -it etcd0 etcdctl put a 1\nkubectl exec etcd-0 -- env A=1 /bin/etcdctl put b 2 | cat',
      { a: '1', b: '2' },
    ],
    [
      'inside other containers',
      'docker-compose exec etcd etcdctl put a 1\ndocker compose exec -T etcd etcdctl put b 2\ncrictl exec 4f2 etcdctl put c 3\npodman run --rm quay.io/coreos/etcd etcdctl put d 4',
      { a: '1', b: '2', c: '3', d: '4' },
    ],
    [
      'by a shell inside a container',
      `kubectl exec -it etcd-0 -n kube-system -- sh -c "ETCDCTL_API=3 /bin/etcdctl put a 1 && etcdctl put b 2"\ndocker exec e /bin/ash -c 'etcdctl put c 3' | cat`,
      { a: '1', b: '2', c: '3' },
    ],
    ['an alias', 'alias e=etcdctl\ne put a 1\nfor i in 1 2; do e put k$i $i; done', { a: '1', k1: '1', k2: '2' }],
    [
      'an alias of its own name',
      `alias etcdctl='docker exec etcd etcdctl --endpoints=n1:2379'\netcdctl put a 1\netcdctl get a | tail -1 | etcdctl put b`,
      { a: '1', b: '1\n' },
    ],
    [
      'values from a device',
      'dd if=/dev/zero bs=4 count=2 status=none | wc -c | put k\nhead -c 3 /dev/urandom | wc -c | put n',
      { k: '8\n', n: '3\n' },
    ],
    ['a script in a file', "cat > put.sh <<'EOF'\n#!/bin/bash\netcdctl put from $1\nEOF\nbash put.sh here", { from: 'here' }],
    ['flags first', 'for i in 1; do --endpoints=n1:2379 put a $i; done', { a: '1' }],
    [
      'bytes through a pipe',
      'echo 6f8= | base64 -d | put k\netcdctl get k --print-value-only | head -c 2 | base64 | put code',
      { k: '\ufffd\ufffd', code: '6f8=\n' },
    ],
  ])('%s', async (_, text, store) => {
    const prompt = openPrompt();
    await prompt.paste(text);
    expect(await prompt.store()).toEqual(store);
  });

  test.each<[string, string, string]>([
    ['wc', 'put a 1\nput b 2\nget "" --prefix --keys-only | grep -c .', 'OK\nOK\n2\n'],
    ['jq', 'put a 1\nget a -w json | jq -r ".kvs[0].value" | base64 -d', 'OK\n1'],
    [
      'errors go by the pipe, or through it',
      'etcdctl gett 2>/dev/null | wc -l\netcdctl gett 2>&1 | head -1',
      '0\nError: unknown command "gett" for "etcdctl"\n',
    ],
    ['$? of the line before', 'false\necho $?\nget a | grep x\necho $?\necho $?', '0\n'],
    ['curl', 'curl -s n1:2379/version | jq -r .etcdserver', '3.6.14\n'],
    [
      'curl into a folder, once it is there',
      'curl -s -o a/b n1:2379/version; echo $?\ncurl -o a/b n1:2379/version\nmkdir a; curl -s -o a/b n1:2379/version; wc -c < a/b',
      '23\nWarning: Failed to open the file a/b: No such file or directory\ncurl: (23) Failure writing output to destination\n63\n',
    ],
    ['curl with a file', `printf '{"key":\\n"Zm9v"}' > r; curl -s n1:2379/v3/kv/range -d @r | jq -r .header.revision`, '1\n'],
    [
      'output in the order in which it comes',
      'for i in 1 2; do echo $i; put k $i; nosuch; done',
      '1\nOK\n2\nOK\nbash: nosuch: command not found\nbash: nosuch: command not found\n',
    ],
    ['the folder lives on', 'mkdir -p /tmp/x && cd /tmp/x\npwd', '/tmp/x\n'],
  ])('prints: %s', async (name, text, out) => {
    expect(await printed(text)).toBe(name.startsWith('$?') ? '1\n1\n0\n' : out);
  });

  test('an alias persists between lines until it is removed', async () => {
    const prompt = openPrompt();
    await prompt.paste("alias ctl='etcdctl --endpoints=http://127.0.0.1:2379' nothing");
    expect(await prompt.paste('ctl put a 1')).toMatchObject([{ out: 'OK\n', exit: 0 }]);
    await prompt.paste('unalias ctl');
    expect(await prompt.paste('ctl put a 2')).toMatchObject([{ err: expect.stringContaining('unknown command "ctl"') }]);
  });

  test('etcdutl by its path', async () => {
    const entered = await openPrompt().paste('/usr/local/bin/etcdutl version\n./etcdutl version\nsudo etcdutl version | head -1');
    expect(entered.map(({ out }) => out.split('\n')[0])).toEqual(Array(3).fill('etcdutl version: 3.6.14'));
  });

  test('one command at the member that a variable names', async () => {
    const prompt = openPrompt(3);
    const entered = await prompt.paste('put k at-home\nN=n2\netcdctl --endpoints=$N:2379 \\\n  get k -w json');
    const plain = await prompt.paste('etcdctl --endpoints=n2:2379 get k -w json');
    expect(entered.length).toBe(3);
    expect(entered[2]?.out).toBe(plain[0]?.out);
  });
});

describe('virtual time', () => {
  test('sleep, date, time and timeout', async () => {
    const prompt = openPrompt();
    const startedAt = prompt.terminal.now();
    const [loop] = await prompt.paste('for i in 1 2 3; do date +%s; sleep 10; done', 60);
    const [first = 0, second = 0, third = 0] = (loop?.out ?? '').split('\n').map(Number);
    expect([second - first, third - second]).toEqual([10, 10]);
    expect(prompt.terminal.now() - startedAt).toBeGreaterThanOrEqual(30_000_000);
    expect((await prompt.paste('time sleep 1.5'))[0]?.err).toBe('\nreal\t0m1.500s\nuser\t0m0.000s\nsys\t0m0.000s\n');
    const [watched] = await prompt.paste('timeout 5 etcdctl watch k | wc -l; echo $?', 9);
    expect([watched?.out, watched?.exit]).toEqual(['0\n0\n', 0]);
  });

  test.each([
    // Its sleeps do not count: with lines behind it, it might end by itself.
    ['a loop that sleeps', 'while true; do etcdctl put k 1; sleep 5; done', 3600],
    ['a loop that only computes', 'while :; do i=$((i+1)); done', 0.3],
    ['a loop that always asks', 'while [ 1 ]; do put k 1 || break; done', 0.3],
    ['a watch inside', 'put a 1; watch k', 0.3],
    ['a watch into a file', 'watch k > f', 0.3],
  ])('Ctrl-C ends %s, and what was behind it does not run', async (_, text, seconds) => {
    const prompt = openPrompt();
    const startedAt = prompt.terminal.now();
    const entered = await prompt.paste(`${text}\nput after 1`, 0.2);
    expect(entered.map(({ exit }) => exit)).toEqual([130]);
    expect(entered[0]?.hints).toEqual(['interrupted']);
    expect(prompt.terminal.now() - startedAt).toBeLessThan(seconds * 1_000_000);
    expect(Object.keys(await prompt.store())).not.toContain('after');
  });

  test('only the last command of a paste is interrupted', async () => {
    const entered = await openPrompt().paste('sleep 3\nfor i in 1 2 3; do put k $i; sleep 1; done\nget k\nsleep 3');
    expect(entered.map(({ out, exit }) => [out, exit])).toEqual([
      ['', 0],
      ['OK\nOK\nOK\n', 0],
      ['k\n3\n', 0],
      ['', 130],
    ]);
  });

  test('variables set by a loop survive Ctrl-C', async () => {
    const prompt = openPrompt();
    await prompt.paste('i=0; while true; do i=$((i+1)); sleep 0.9; done');
    expect((await prompt.paste('echo $i'))[0]?.out).toBe('3\n');
  });

  test('a program that catches Ctrl-C exits by itself, and the script continues', async () => {
    const [lockResult] = await openPrompt().paste('etcdctl lock l; echo "then $?"');
    expect([lockResult?.out, lockResult?.exit]).toEqual([expect.stringMatching(/^l\/[0-9a-f]+\n\nthen 0\n$/), 0]);
  });

  test('head ends a watch after its lines', async () => {
    const prompt = openPrompt();
    await prompt.paste('put k 1');
    const [watched] = await prompt.paste('etcdctl watch k --rev=1 | head -n 3');
    expect([watched?.out, watched?.exit]).toEqual(['PUT\nk\n1\n', 0]);
  });
});

describe('input to commands', () => {
  test.each<[string, string, Record<string, string>]>([
    ['a transaction, then commands', 'txn\nversion("k") = "0"\n\nput k yes\n\nput k no\n\nput after 1', { k: 'yes', after: '1' }],
    ['one that failed', 'put k a\ntxn\nversion("k") > 0\n\nput k changed\n\n\nput after 1', { k: 'a', after: '1' }],
    ['one that failed, before lines that say etcdctl', 'txn\nversion("k") > 0\n\netcdctl put k changed\n\n\n', { k: 'changed' }],
    ['passwords', 'user add bob\npw\npw\nput after 1', { after: '1' }],
    ['a user that is not added', 'user add\npw\nput after 1', { after: '1' }],
  ])('%s', async (_, text, store) => {
    const prompt = openPrompt();
    await prompt.paste(text);
    expect(await prompt.store()).toEqual(store);
  });

  test.each<[string, string, readonly number[]]>([
    ['a new user', 'user add root\nuser grant-role root root\nput a 1', [128, 1, 0]],
    ['one password of two', 'user add bob\npw\nput a 1', [128, 0]],
    ['an empty line', 'user add bob\n\nput a 1', [128, 0]],
    ['in a loop', 'for u in a b; do etcdctl user add $u; done\netcdctl put a 1', [128, 0]],
    ['who logs in', 'get a --user=root\nput a 1', [0, 0]],
    ['a value', 'etcdctl put b\netcdctl put a 1', [128, 0]],
  ])('the next command of a paste is no password and no value: %s', async (_, text, exits) => {
    const prompt = openPrompt();
    expect((await prompt.paste(text)).map(({ exit }) => exit)).toEqual(exits);
    expect(await prompt.store()).toEqual({ a: '1' });
  });

  test('a command prompts the user, and the paste continues', async () => {
    const { terminal, store, paste } = openPrompt();
    const { shell } = terminal;
    shell.submit('user add root\nput a 1');
    for (const typed of ['secret', 'secret']) {
      await terminal.advanceBy(1_000_000);
      expect(shell.state().running).toMatchObject({ line: 'user add root', waiting: { for: 'input', secret: true } });
      shell.submit(typed);
    }
    await terminal.advanceBy(1_000_000);
    expect(await store()).toEqual({ a: '1' });
    expect((await paste('user list'))[0]?.out).toBe('root\n');
  });

  test('an unread input line is not run as an etcdctl command', async () => {
    const entered = await openPrompt().paste('txn\nversion("k") > 0\n\nput k a\nput k b\n\n');
    expect(entered.slice(1).map(({ err, hints }) => [err, hints])).toEqual([
      ['bash: put: command not found\n', ['unread']],
      ['bash: put: command not found\n', []],
    ]);
  });
});

describe('refused pastes', () => {
  test.each<[string, string, string, readonly string[]]>([
    ['a loop without end', 'for i in 1 2; do\n  put k$i 1', 'bash: syntax error: unexpected end of file\n', []],
    ['a word where none may be', 'put a 1\ndone', "bash: line 2: syntax error near unexpected token `done'\n", ['nothingRan']],
    [
      'a quote',
      "put a 1\nput b 'x\nput c 1",
      "Error: syntax error: the quote ' at line 2, column 7 is not closed\n",
      ['unclosedQuote', 'nothingRan'],
    ],
    [
      'a menu',
      'put a 1\nselect k in a b; do etcdctl del $k; done',
      'bash: line 2: syntax error: select waits for somebody to choose: use for, or case\n',
      ['nothingRan'],
    ],
    [
      'a pipe behind a watch',
      'put a 1\nwatch a | sort',
      'bash: line 2: watch does not end, and its output is waited for\n',
      ['endless', 'nothingRan'],
    ],
    [
      'a program that waits for keyboard input',
      'cat > f\nkey: value',
      'bash: line 1: cat takes its input from a pipe or a file here, not what is typed\n',
      ['nothingRan'],
    ],
    [
      'a trap that would never run',
      "put a 1\ntrap 'put b 1' DEBUG",
      'bash: line 2: trap: DEBUG never comes here, EXIT, INT and ERR do\n',
      ['nothingRan'],
    ],
    ['a substitution of one', 'X=$(etcdctl elect e me)', 'bash: elect does not end, and its output is waited for\n', ['endless']],
    [
      'a here-document',
      'put a 1\ntxn <<EOF\nversion("a") = "0"\n',
      'bash: line 3: syntax error: unexpected end of file\n',
      ['nothingRan'],
    ],
  ])('%s', async (_, text, err, hints) => {
    const prompt = openPrompt();
    const entered = await prompt.paste(text);
    expect(entered).toEqual([{ line: text, out: '', err, hints, exit: 2 }]);
    expect(await prompt.store()).toEqual({});
  });

  test('nothing runs, wherever the error is', async () => {
    const good = [
      'put a 1',
      'etcdctl put b 2',
      'for i in 1 2; do put c$i 3; done',
      'N=5',
      'put d $N | cat',
      'if true; then\n  put e 1\nfi',
      '$(echo put f 1)',
    ];
    const bad = [
      'for i in 1 2; do put x 1',
      'fi',
      'watch a | wc -l',
      "put x 'y",
      'put x (1)',
      'echo $(put x 1',
      '( put x 1',
      'put x 1 ;; put y 1',
    ];
    const prompt = openPrompt();
    const validLines = fc.array(fc.constantFrom(...good), { maxLength: 4 });
    await fc.assert(
      fc.property(validLines, fc.constantFrom(...bad), validLines, async (before, fault, after) => {
        const entered = await prompt.paste([...before, fault, ...after].join('\n'));
        expect(entered.map(({ exit }) => exit)).toEqual([2]);
        expect(await prompt.store()).toEqual({});
      }),
      { numRuns: scaled(60) },
    );
  });
});
