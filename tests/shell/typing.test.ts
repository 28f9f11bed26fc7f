/**
 * Line-by-line input: incomplete commands are buffered, and become one history entry.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { completeLine, historyOf } from '../../src/cli/shell/repl.ts';
import { decodeNewlines, withMultilineInput } from '../../src/console/index.ts';
import { mayBeIncomplete, unclosedQuoteIn } from '../../src/console/parse/detectContinuation.ts';
import { SECOND } from '../../src/sim/index.ts';
import { openPrompt } from './support.ts';

function openTyping() {
  const { terminal, store } = openPrompt();
  const shell = withMultilineInput(terminal.shell);
  const enter = async (...lines: readonly string[]) => {
    for (const line of lines) await shell.enter(line);
    await terminal.advanceBy(SECOND);
  };
  return { shell, enter, store, pass: () => terminal.advanceBy(SECOND) };
}

describe('a command over several lines', () => {
  test.each<[string, readonly string[], Record<string, string>]>([
    ['a loop', ['for i in 1 2; do', '  put k$i $i', 'done'], { k1: '1', k2: '2' }],
    ['a loop whose do is below', ['for i in 1', 'do', 'put k $i', 'done'], { k: '1' }],
    ['a here-document', ['cat <<EOF | put k', 'a', '', 'b', 'EOF'], { k: 'a\n\nb\n' }],
    ['an open quote', ['put k "a', 'b"'], { k: 'a\nb' }],
    ["a quote in a pipe's end", ["echo a | tr 'a", "' 'b", "' | put k"], { k: 'b\n' }],
    ['a backslash', ['put \\', '  k \\', '  v'], { k: 'v' }],
    ['a condition', ['if true', 'then put k 1', 'else put k 2', 'fi'], { k: '1' }],
    ['a function', ['save()', '{', 'put $1 1', '}', 'save k'], { k: '1' }],
    ['an operator at the end', ['true &&', 'put k 1 |', 'cat'], { k: '1' }],
    ['a subshell', ['( put a 1', 'put b 2 )'], { a: '1', b: '2' }],
  ])('%s', async (_, lines, store) => {
    const typing = openTyping();
    for (const [at, line] of lines.slice(0, lines[0] === 'save()' ? -2 : -1).entries()) {
      await typing.enter(line);
      expect(typing.shell.pendingLines()).toBe(`${lines.slice(0, at + 1).join('\n')}\n`);
      expect(typing.shell.state().lines).toEqual([]);
    }
    await typing.enter(...lines.slice(lines[0] === 'save()' ? -2 : -1));
    expect(typing.shell.pendingLines()).toBe('');
    expect(await typing.store()).toEqual(store);
  });

  test('is recalled as one entry, and Ctrl-C discards it', async () => {
    const { shell, enter, store } = openTyping();
    await enter('put k "a', 'b"');
    shell.historyUp();
    expect(shell.state().input).toBe('put k "a\nb"');
    shell.edit('');
    await enter('for i in 1 2; do', 'put k$i 1');
    shell.edit('pu');
    shell.interrupt();
    expect([shell.pendingLines(), shell.state().input]).toEqual(['', '']);
    await enter('put after 1');
    expect(await store()).toEqual({ k: 'a\nb', after: '1' });
  });

  test('Ctrl-D submits it unfinished', async () => {
    const { shell, enter, pass } = openTyping();
    await enter('for i in 1 2; do');
    shell.endOfInput();
    await pass();
    expect(shell.state().lines).toMatchObject([
      { kind: 'echo' },
      { text: 'bash: syntax error: unexpected end of file' },
      { kind: 'exit' },
    ]);
  });

  test('lines typed while the shell is loading belong to it', async () => {
    const { shell, store, pass } = openTyping();
    await Promise.all(['for i in 1 2; do', 'put k$i $i', 'done', 'put after 1'].map((line) => shell.enter(line)));
    await pass();
    expect(await store()).toEqual({ k1: '1', k2: '2', after: '1' });
  });

  test('lines that a command reads go to that command', async () => {
    const { shell, enter, store } = openTyping();
    await enter('put k', "it's", 'for');
    expect(shell.pendingLines()).toBe('');
    shell.endOfInput();
    await enter('');
    expect(await store()).toEqual({ k: "it's\nfor\n" });
  });

  test('an incomplete paste continues too', async () => {
    const { shell, enter, store } = openTyping();
    await enter('put a 1\nfor i in 1 2; do\n  put k$i 1\n');
    expect(shell.pendingLines()).not.toBe('');
    await enter('done');
    expect(await store()).toEqual({ a: '1', k1: '1', k2: '1' });
  });
});

test('finds the unclosed quote of a text', () => {
  for (const [text, quote] of [
    ["put k it's\n", "'"],
    ['for i in 1; do put "a \'\n', '"'],
    ["put 'a' \"b\" # it's\n", undefined],
    ['put \\\n', undefined],
    ["put it\\'s `date\n", '`'],
  ] as const)
    expect(unclosedQuoteIn(text), text).toBe(quote);
});

test('Tab completes the same in a terminal as in the page', async () => {
  const { terminal, paste } = openPrompt(3);
  await paste('put alpha 1\nput "al b" 2\nuser add bob:x');
  for (const [line, offered, typed] of [
    ['endp', ['endpoint '], 'endp'],
    ['get al', ["'al b'", 'alpha'], 'al'],
    ['etcdctl get alp', ['alpha '], 'alp'],
    ['user delete ', ['bob '], ''],
    ['get a --endpoints=n3', ['--endpoints=n3:2379 '], '--endpoints=n3'],
    ['get a --rev', ['--rev='], '--rev'],
    ['nosuch x', [], 'x'],
  ] as const)
    expect(completeLine(line, terminal), line).toEqual([offered, typed]);
});

test('the up arrow recalls whole entries, without the input of commands', async () => {
  const { terminal, paste } = openPrompt();
  await paste('for i in 1 2; do\nput k$i $i\ndone\nuser add bob\nsecret\nsecret\nget k1');
  const history = historyOf(terminal.shell);
  expect(history).toEqual(['get k1', 'user add bob', 'for i in 1 2; do⏎put k$i $i⏎done']);
  expect(decodeNewlines(history.at(-1) ?? '')).toBe('for i in 1 2; do\nput k$i $i\ndone');
});

test('every incomplete construct prompts for another line', async () => {
  const { shell } = openTyping();
  const parts = [
    'for i in 1',
    'do',
    'while true; do',
    'done',
    'if true; then',
    'fi',
    'case a in',
    'esac',
    'f() {',
    '}',
    'put a "b',
    "c'",
    'x |',
    'a && ',
    '(',
    ')',
    '$(x',
    '`y',
    '<<E',
    'E',
    'put k v',
    'b \\',
    '# done "',
  ];
  let open = 0;
  for (const first of parts)
    for (const second of parts) {
      const text = `${first}\n${second}`;
      if (!(await shell.isIncomplete(text))) continue;
      open++;
      expect(mayBeIncomplete(text), text).toBe(true);
    }
  expect(open).toBeGreaterThan(100);
  // What is plainly whole is not: it runs at once.
  for (const line of [
    'put a 1',
    'get a | wc -l',
    'for i in 1 2; do put a $i; done',
    'put a "for"',
    'if true; then put a 1; fi && get a',
  ])
    expect(mayBeIncomplete(line), line).toBe(false);
});
