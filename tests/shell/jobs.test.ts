/**
 * Background jobs, streaming pipelines, and exits in the middle of a paste, at the prompt of a simulated cluster.
 * Each case checks the output or the final contents of the store.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { openPrompt } from './support.ts';

/** The output of a paste's commands and jobs. */
async function printed(text: string): Promise<string> {
  const entered = await openPrompt().paste(text);
  return entered.map(({ out, err }) => out + err).join('');
}

describe('exiting the shell ends a paste', () => {
  test.each([
    ['exit', 'exit'],
    ['a status', 'exit 3'],
    ['a guard', 'etcdctl get nosuch | grep . || exit 1'],
    ['set -e', 'set -e\nfalse'],
    ['a command of etcdctl', 'set -e\netcdctl gett'],
    ['a pipe', 'set -eo pipefail\nfalse | true'],
    ['set -u', 'set -u\necho $NOPE'],
    ['a variable that has to be there', `: \${PREFIX:?}`],
    ['a function', 'die() { exit 1; }\ndie'],
  ])('%s', async (_, end) => {
    const prompt = openPrompt();
    const entered = await prompt.paste(`put a 1\n${end}\netcdctl del a\nput b 2`);
    expect(entered.at(-1)?.hints).toContain('leftOut');
    // The prompt goes on, without the options of the shell that ended.
    const next = await prompt.paste('false\nput c 3');
    expect(next.at(-1)?.hints).toEqual([]);
    expect(await prompt.store()).toEqual({ a: '1', c: '3' });
  });

  test('a child shell exits alone, and a final exit gives no hint', async () => {
    const prompt = openPrompt();
    await prompt.paste('(exit 3)\nbash -c "exit 4"\nput a 1');
    expect((await prompt.paste('exit'))[0]?.hints).toEqual([]);
    expect(await prompt.store()).toEqual({ a: '1' });
  });

  test('a job runs its own EXIT trap, not that of the prompt', async () => {
    const entered = await openPrompt().paste("trap 'echo bye' EXIT\n{ trap 'echo job is over' EXIT; echo job; } &\nwait; exit");
    expect(entered.map(({ out }) => out).join('')).toBe('job\njob is over\nbye\n');
  });

  test('the output of a watch command can be piped', async () => {
    const entered = await openPrompt().paste(
      `put b 5\n( sleep 0.5; put k 1; put k 2 ) &\nwatch k -- sh -c 'echo "$ETCD_WATCH_KEY $(etcdctl get b --print-value-only)"' | grep 5 | head -2`,
      5,
    );
    expect(entered.at(-1)?.out.replaceAll('OK\n', '')).toBe('"k" 5\n"k" 5\n');
  });

  test('Ctrl-C runs the INT trap', async () => {
    const entered = await openPrompt().paste("trap 'echo $i' INT\ni=5\nwhile true; do sleep 1; done");
    expect(entered.at(-1)).toMatchObject({ out: '5\n', exit: 130 });
  });

  test('set -x traces the typed commands as they run', async () => {
    const entered = await openPrompt().paste("set -ex\nput a '1 2'\nfor i in 1; do get a | cat; done\nset +x\nput b 1");
    expect(entered.map(({ err }) => err).join('')).toBe("+ put a '1 2'\n+ get a\n+ cat\n");
  });
});

describe('jobs', () => {
  test('a background watch prints events until it is killed', async () => {
    expect(await printed('etcdctl watch foo &\netcdctl put foo 1\nsleep 0.1\njobs\nkill %1\nsleep 0.1\netcdctl put foo 2')).toBe(
      '[1] 1001\nOK\nPUT\nfoo\n1\n[1]+  Running                 etcdctl watch foo &\n[1]+  Terminated              etcdctl watch foo\nOK\n',
    );
  });

  test.each<[string, string, Record<string, string>]>([
    [
      'wait for all',
      'for i in 1 2 3; do put k$i $i & done\nwait\nput n "$(get k --prefix --keys-only | grep -c k)"',
      { k1: '1', k2: '2', k3: '3', n: '3' },
    ],
    ['a list', '(sleep 1; put a 1) &\nput b 1\nwait $!\nput c "$(get a --print-value-only)"', { a: '1', b: '1', c: '1' }],
    ['by its number', 'sleep 100 & P=$!\nkill $P\nwait $P\nput s $?', { s: '143' }],
    ['functions and variables', 'K=k\nsave() { put $K $1; }\nsave 5 &\nwait', { k: '5' }],
    ['in a folder of its own', 'mkdir -p d; cd d; (cd /; put a "$(pwd)") & wait; put b "$(pwd)"', { a: '/', b: '/root/d' }],
    [
      'a lock that is given back',
      'lock l &\nsleep 0.5\nkill %1\nwait\nput n "$(get l --prefix --keys-only | grep -c l)"',
      { n: '0' },
    ],
    ['into a file', 'watch k > log &\nsleep 0.1\nput k 1\nsleep 0.1\nput n "$(wc -l < log)"', { k: '1', n: '3' }],
  ])('%s', async (_, text, store) => {
    const prompt = openPrompt();
    await prompt.paste(text);
    expect(await prompt.store()).toEqual(store);
  });

  test('Ctrl-C ends the wait, and fg brings a job back to it', async () => {
    const prompt = openPrompt();
    const [, waited] = await prompt.paste('watch k &\nwait');
    expect(waited?.exit).toBe(130);
    expect(prompt.terminal.shell.hasJobs()).toBe(true);
    await prompt.paste('fg');
    expect(prompt.terminal.shell.hasJobs()).toBe(false);
  });

  test('a job ends with its console', async () => {
    const prompt = openPrompt();
    await prompt.paste('while true; do put k 1; sleep 0.1; done &');
    prompt.terminal.shell.end();
    expect(prompt.terminal.shell.hasJobs()).toBe(false);
  });
});

describe('a watch at the start of a pipeline', () => {
  const changes = '(sleep 0.5; put foo 1; put foo xx; put foo 3) > /dev/null &\nsleep 0.1\n';
  test.each([
    ['grep', 'watch foo | grep x', 'xx\n'],
    ['jq', "watch foo -w json | jq -r '.Events[0].kv.value'", 'MQ==\neHg=\nMw==\n'],
    [
      'the gateway',
      `curl -sN n1:2379/v3/watch -d '{"create_request":{"key":"Zm9v"}}' | jq -r '.result.events[]?.kv.value'`,
      'MQ==\neHg=\nMw==\n',
    ],
    ['several', 'watch foo | grep -v PUT | tr a-z A-Z | grep -v FOO', '1\nXX\n3\n'],
    ['a loop', 'watch foo | while read -r what; do read -r key; read -r value; echo "$key=$value"; done', 'foo=1\nfoo=xx\nfoo=3\n'],
    ['a loop that breaks', 'watch foo | while read -r l; do [ "$l" = xx ] && break; done; echo over', 'over\n'],
    ['the first match', 'watch foo | grep -m1 x && echo over', 'xx\nover\n'],
    ['head behind others', 'watch foo | grep -v PUT | head -n 3; echo over', 'foo\n1\nfoo\nover\n'],
    ['into a file', 'watch foo | tee all | grep x > some', ''],
  ])('%s', async (name, line, out) => {
    const prompt = openPrompt();
    const entered = await prompt.paste(changes + line);
    expect(entered.find((each) => each.line === line)?.out).toBe(out);
    if (name === 'into a file') expect((await prompt.paste('wc -l < all; cat some')).map((each) => each.out)).toEqual(['9\nxx\n']);
  });

  test.each(['wc -l', 'sort', 'jq -s .', 'grep -c x', "awk 'END {print NR}'", 'tail -1', 'sort | head -1'])(
    'what needs the end is refused: %s',
    async (reader) => {
      const [entered] = await openPrompt().paste(`watch foo | ${reader}`);
      expect([entered?.exit, entered?.hints]).toEqual([2, ['endless']]);
    },
  );
});

test.each(['kill $!; cat log', 'cat log; kill $!'])('what a watch was told is in its file by then: %s', async (rest) => {
  const entered = await openPrompt().paste(`put a 1\nwatch --rev=1 a > log & sleep 1; ${rest}`);
  expect(entered.at(-1)?.out).toBe('PUT\na\n1\n');
});

describe('commands of lock and watch that need the shell', () => {
  test.each<[string, string, Record<string, string>]>([
    [
      'counting under a lock',
      "put n 0\nfor i in 1 2 3; do etcdctl lock m -- sh -c 'put n $(( $(get n --print-value-only) + 1 ))' & done; wait",
      { n: '3' },
    ],
    ['a script in a file', `echo 'put a "$1"' > job.sh; chmod +x job.sh\netcdctl lock m ./job.sh 5`, { a: '5' }],
    ['how it ended', "lock m -- bash -c 'for i in 1; do exit 3; done'\nput s $?", { s: '3' }],
    [
      'each event of a watch',
      `put a 1\ntimeout 1 etcdctl watch --rev=1 a -- sh -c 'put "$(echo $ETCD_WATCH_EVENT_TYPE | tr A-Z a-z)" "$ETCD_WATCH_KEY"'`,
      { a: '1', '"put"': '"a"' },
    ],
  ])('%s', async (_, text, store) => {
    const prompt = openPrompt();
    await prompt.paste(text);
    expect(await prompt.store()).toEqual(store);
  });
});
