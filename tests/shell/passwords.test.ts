/** A pasted password reaches its prompt, and is neither shown nor stored. */
import { describe, expect, test } from 'vitest';
import { createSession, createShell, waitingCommands, withMultilineInput } from '../../src/console/index.ts';
import { ENGLISH, formatRichHint, partsOf } from '../../src/i18n/index.ts';
import { freshScenario, SECOND } from '../../src/sim/index.ts';
import { withoutPasswords } from '../../src/ui/core/consoles/carriedSessions.ts';
import { openInlineRun } from '../ui/inlineRun.ts';
import { openPrompt } from './support.ts';

/** Enters the texts. `exposed` is all that the page shows or stores. */
async function enter(...texts: readonly string[]) {
  const { terminal } = openPrompt();
  let begun = '';
  const shell = withMultilineInput(terminal.shell, { onPendingLines: (text) => (begun = text) });
  for (const text of texts) await shell.enter(text);
  const stored = () => withoutPasswords({ client: 1, member: 1, session: shell.state(), begun, asked: [], seen: 0 });
  const exposed = () => JSON.stringify([stored(), waitingCommands(shell.state().queue)]);
  return { shell, stored, exposed, wait: (seconds: number) => terminal.advanceBy(seconds * SECOND) };
}

const PASTES = [
  'user add bob\npw1\npw1',
  'user add bob\n#pw1\n#pw1',
  'user add bob --interactive=false\npw1',
  'etcdctl user add bob && echo ok\npw1\npw1',
  "etcdctl user add bob && echo ok\npw1's (x\npw1's (x",
  'etcdctl user add bob && echo ok\r\npw1\r\npw1\r\n',
  'false && etcdctl user add bob\npw1\npw1',
  'etcdctl user passwd bob; echo ok\npw1\npw1x',
  '(etcdctl user add bob)\npw1\npw1',
  'etcdctl --user root get a | cat\npw1',
  'etcdctl user add \\\nbob | cat\npw1\npw1',
  'for u in a b; do\netcdctl user add $u\ndone\npw1\npw1\npw1x\npw1x',
  'add() { etcdctl user add $1; }\nadd bob\npw1\npw1',
  'echo "etcdctl user add bob" > x.sh\nbash x.sh\npw1\npw1',
  'export ETCDCTL_USER=root\nget a\npw1',
  'txn --user root\npw1\n\nput a 1\n\n',
  'make-mirror --dest-user root n1:2379\npw1',
  'etcdctl user add bob ＆＆ echo ok\npw1\npw1',
  'etcdctl user　add bob；echo ok\npw1\npw1',
  'etcdctl get a －－user root\npw1',
  'user add bob\npw1\npw1\nget <key>',
  'user add bob\npw1\npw1\nget a | cat\nfi',
  'user add bob\npw1\npw1\nput a "b',
  '$ get a\netcdctl user add "bob\npw1\npw1',
];

describe.each(PASTES)('%j', (paste) => {
  test.each([
    ['at an idle prompt', []],
    ['during a watch', ['watch a']],
  ])('has its password nowhere, %s', async (_, before) => {
    const { shell, exposed, wait } = await enter(...before, paste);
    expect(exposed()).not.toContain('pw1');
    await wait(1);
    expect(exposed()).not.toContain('pw1');
    shell.interrupt();
    await wait(1);
    expect(JSON.stringify(shell.state())).not.toContain('pw1');
  });
});

test.each([
  [['watch a', 'user add bob', "pw1's", "pw1's"]],
  [['watch a', 'etcdctl user add bob && echo ok', 'pw1', 'pw1']],
  [['sleep 5; etcdctl user add bob', 'pw1', 'pw1']],
  [['sleep 5\netcdctl user add bob && echo ok\npw1\npw1']],
  [['export ETCDCTL_USER=root', 'get a | cat\npw1\nfi']],
  [['user add bob --interactive=false', 'pw1']],
  [['watch a', `${'get a | cat\n'.repeat(6000)}user add bob\npw1\npw1`]],
])('a password that waits, or is typed ahead, is nowhere (%#)', async (texts) => {
  const { exposed, wait } = await enter(...texts);
  await wait(1);
  expect(exposed()).not.toContain('pw1');
});

test.each([
  ['etcdctl user add bob && echo ok\npw1\npw1', 'etcdctl user add bob && echo ok # 2 more lines hidden (possible password)'],
  ['cat > x.sh <<EOF\netcdctl user add bob\nEOF', undefined],
  ['add() {\netcdctl user add bob\n}', undefined],
  ['etcdctl --user root:pw get a | cat\nmytool', undefined],
])('the history and the hint have one text for the discarded %j', async (paste, summary) => {
  const { shell } = await enter('watch a', paste);
  shell.interrupt();
  expect(shell.state().history).toEqual(['watch a', summary ?? paste]);
  expect(shell.state().lines.at(-1)).toMatchObject({ hint: { commands: [summary ?? paste] } });
});

test.each([
  ['etcdctl user add bob && echo ok\npw1\npw1\nseq 1\ntrue', ['etcdctl user add bob && echo ok', 'seq 1', 'true']],
  ['(etcdctl user add bob)\ntest\ntest\nseq 1\nseq 1', ['(etcdctl user add bob)', 'seq 1']],
  ['add() { etcdctl user add bob; }\nadd\npw1\npw1', ['add() { etcdctl user add bob; }', 'add']],
])('%j adds the user, and the history has its commands', async (text, history) => {
  const { terminal, paste } = openPrompt();
  const results = await paste(text);
  expect(results.map(({ out }) => out).join('')).toContain('User bob created');
  expect(terminal.shell.state().history).toEqual(history);
});

test('a hint that shortens a summary keeps its count', () => {
  const count = ENGLISH.console.omittedLines(2);
  const hint = formatRichHint(ENGLISH, { code: 'notRun', commands: [`${'long '.repeat(20)}line # ${count}`] }, []);
  expect(partsOf(hint)).toContainEqual(expect.objectContaining({ label: expect.stringContaining(`… # ${count}`) }));
});

test('a stored session has no half-typed password', async () => {
  const { shell, exposed } = await enter('user add bob');
  shell.edit('pw1');
  expect(exposed()).not.toContain('pw1');
});

test('a restored session does not run the first line of a summary', async () => {
  const { stored } = await enter('watch a', 'del a\nuser add bob | cat\npw1\npw1');
  const target = openInlineRun(freshScenario(1, 1), [], 0).target(1, 'user');
  const initialState = { ...createSession(['n1:2379']), queue: stored().session.queue };
  const shell = createShell(target, [], { initialState }, () => {});
  shell.resume();
  expect(shell.state().finished).toMatchObject([{ calls: [] }]);
  expect(shell.state().lines.at(-1)).toMatchObject({ hint: { code: 'notRun', commands: [expect.stringMatching(/^del a # 3/)] } });
});
