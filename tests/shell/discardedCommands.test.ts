/** A command that is discarded is named in the transcript, and `history` lists what was entered. */
import { describe, expect, test } from 'vitest';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { type SessionLine, withMultilineInput } from '../../src/console/index.ts';
import { ENGLISH, formatHint, formatRichHint, partsOf } from '../../src/i18n/index.ts';
import { SECOND } from '../../src/sim/index.ts';
import { linesReadByCommands } from '../../src/ui/core/consoles/sessionLines.ts';
import { openPrompt } from './support.ts';

function textOf(line: SessionLine): string {
  if (line.kind === 'exit') return line.exit.signal ?? 'failed';
  return line.kind === 'hint' ? formatHint(ENGLISH, line.hint) : line.text;
}

/** Enters the texts, types `input`, and presses Ctrl-C. */
async function interruptAfter(texts: readonly string[], input = '') {
  const { terminal } = openPrompt();
  const shell = withMultilineInput(terminal.shell);
  for (const text of texts) await shell.enter(text);
  await terminal.advanceBy(SECOND);
  shell.edit(input);
  shell.interrupt();
  await terminal.advanceBy(SECOND);
  return { shell, transcript: shell.state().lines.map(textOf) };
}

describe('Ctrl-C', () => {
  test.each(['watch a', 'watch a | grep x', 'while true; do sleep 5; done'])(
    'names the queue after the end of %s',
    async (line) => {
      const { shell, transcript } = await interruptAfter([line, 'put a 1', '# note', 'get a | cat']);
      expect(transcript).toEqual([line, 'SIGINT', 'Not run: put a 1 · get a | cat']);
      expect(shell.state().history).toContain('put a 1');
    },
  );

  test.each<[readonly string[], string]>([
    [['lock l; sleep 60', 'put a 1'], 'put a 1'],
    [['watch a', 'txn\n\nput a 1\n\n\nget a'], 'txn\n\nput a 1\n\n · get a'],
    [['watch a', 'put a "b'], 'put a "b'],
    [['$ watch a\n$ put a 1\nput b 2'], 'put a 1 · put b 2'],
    [['watch a', 'user add bob\nsecret\nsecret'], 'user add bob'],
    [['watch a', 'user add bob', 'secret', 'secret\nversion'], 'user add bob · version'],
  ])('after %j', async (texts, named) => {
    const { transcript } = await interruptAfter(texts);
    expect(transcript).toContain(`Not run: ${named}`);
  });

  test('forgets a half-typed password', async () => {
    const { shell } = await interruptAfter(['user add bob'], 'hunter');
    expect(JSON.stringify(shell.state())).not.toContain('hunter');
  });

  test.each<[readonly string[], string]>([
    [[], 'put a^C'],
    [['for i in 1; do'], 'for i in 1; do\nput a^C'],
  ])('leaves a half-typed line after %j, as neither a command nor input', async (texts, echo) => {
    const { shell, transcript } = await interruptAfter(texts, 'put a');
    expect(transcript).toEqual([echo]);
    expect(shell.state()).toMatchObject({ input: '', history: [], finished: [] });
    shell.submit('version');
    expect(linesReadByCommands(shell.state().lines).size).toBe(0);
  });
});

test.each(['exit', 'set -e\nfalse'])('%j names the rest of the paste', async (text) => {
  const { terminal, paste } = openPrompt();
  await paste(`${text}\nput a 1\nput b 2`);
  expect(terminal.shell.state().lines.map(textOf).join('\n')).toContain('Not run: put a 1 · put b 2');
});

test('the time limit of `etcdscope shell` names the rest of the paste once', async () => {
  const hints: string[] = [];
  const terminal = new Terminal({ members: 1, onHint: (hint) => hints.push(formatHint(ENGLISH, hint)) });
  await terminal.enter('watch a\nput a 1', SECOND);
  expect(hints).toEqual([expect.stringContaining('Not run: put a 1')]);
});

test('a stored hint that only counts still formats', () => {
  expect(formatHint(ENGLISH, { code: 'leftOut', count: 2 })).toContain('2 commands');
});

test('a long list proposes its rest as one paste', () => {
  const commands = [...'abcdef'].map((key) => `get ${key}`);
  const parts = partsOf(formatRichHint(ENGLISH, { code: 'notRun', commands }, []));
  expect(parts).toContainEqual({ label: 'and 2 more', line: 'get e\nget f' });
});

test.each([
  ['history\ntrue', '    1  put 键 é\n    2  get a\n    3  history\n'],
  ['history 2', '    2  get a\n    3  history 2\n'],
  ['history 0\nhistory 1', '    4  history 1\n'],
  ['history | grep 键', '    1  put 键 é\n    3  history | grep 键\n'],
  ['history | tail -1', '    3  history | tail -1\n'],
  ['history 9 > f; head -1 f', '    1  put 键 é\n'],
  ['history -c\ntrue\nhistory', '    1  true\n    2  history\n'],
  ['history x', 'bash: history: x: numeric argument required\n'],
  ['history 1 2', 'bash: history: too many arguments\n'],
])('%j', async (text, expected) => {
  const { paste } = openPrompt();
  await paste('put 键 é\nget a');
  const results = await paste(text);
  expect(results.map(({ out, err }) => out + err).join('')).toBe(expected);
});
