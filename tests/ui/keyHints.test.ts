// @vitest-environment happy-dom
/** What the page says about the keys of a `get`, `del` or `watch`: the hint, its proposed lines, the headline and Why?. */
import { expect, test } from 'vitest';
import { ENGLISH, formatHint, formatRichHint, loadMessages, type Messages, partsOf } from '../../src/i18n/index.ts';
import { explain, headlineQuestion } from '../../src/view/index.ts';
import { headlineText } from '../view/headlineText.ts';
import { firstScreen } from '../view/why/answerLines.ts';
import { consolesOf, createInlineApp, pass } from './learn/tutorial/inlineApp.ts';

const CHINESE = await loadMessages('zh');

async function openPage(...keys: readonly string[]) {
  const app = createInlineApp(false);
  const { run } = app.runs.getState();
  const consoles = () => consolesOf(app).getState();
  /** Like a click on a proposal, this leaves a console that a watch blocks. */
  const enter = async (line: string) => {
    consoles().activateForInput();
    const client = consoles().active;
    const linesOf = () => consoles().shell(client)?.state().lines ?? [];
    const from = linesOf().length;
    consoles().submit(client, line);
    await pass(app, 0.3);
    const added = () => linesOf().slice(from);
    const hints = added().flatMap((each) => (each.kind === 'hint' ? [each.hint] : []));
    const proposalsIn = (messages: Messages) =>
      hints
        .flatMap((hint) => partsOf(formatRichHint(messages, hint, [])))
        .flatMap((part) => (typeof part === 'string' ? [] : part.line));
    expect(proposalsIn(CHINESE)).toEqual(proposalsIn(ENGLISH));
    return {
      hint: hints.map((hint) => formatHint(ENGLISH, hint)).join(' | '),
      proposals: proposalsIn(ENGLISH),
      output: () => added().flatMap((each) => (each.kind === 'stdout' ? [each.text] : [])),
      stop: () => consoles().shell(client)?.interrupt(),
    };
  };
  const putKeys = () => enter(keys.map((key) => `put '${key}' 0`).join('\n'));
  if (keys.length > 0) await putKeys();
  const explanation = () => explain(run.frame(), { exampleCalls: 0 });
  return { run, enter, putKeys, explanation, headline: (messages = ENGLISH) => headlineText(explanation(), messages) };
}

const PROPOSALS: readonly (readonly [typed: string, ...proposed: string[]])[] = [
  ['get col', 'get col --prefix'],
  ['get nothing'],
  ['get /none/'],
  ['get "col*"', 'get col --prefix'],
  ['get col*', 'get col --prefix'],
  ['get "col*" --prefix --keys-only', 'get col --prefix --keys-only'],
  ['get "^col.*$"', 'get col --prefix'],
  ["get '^color$'", 'get color'],
  ['get col%', 'get col --prefix'],
  ['get "col?r"', 'get col --prefix'],
  ['get "*"', 'get "" --prefix'],
  ['get "none*"'],
  ['get "名*"', 'get 名 --prefix'],
  ['get "col*" --rev=2'],
  ['get "col*" --rev=3', 'get col --prefix --rev=3'],
  ['get pear apple', 'get pear', 'get apple', 'get apple pear'],
  ['get zz yy'],
  ['get orange pear', 'get pear'],
  ['del "col*"', 'del col --prefix'],
  ['del /app/', 'del /app/ --prefix'],
  ['del col --prev-kv', 'get col --prefix --keys-only'],
  ['del "/app/*/x"', 'get /app/ --prefix --keys-only'],
  ['del pear apple --range', 'del pear --range', 'del apple --range'],
  ['del "none*"'],
  ['ls /app/*', 'get /app/ --prefix --keys-only'],
  ['rm /app/*', 'del /app/ --prefix'],
  ['watch /app/', 'watch /app/ --prefix'],
  ['watch /app', 'watch /app --prefix'],
  ['watch /app/*', 'watch /app/ --prefix'],
  ['watch "/app/*" --prefix --prev-kv', 'watch /app/ --prefix --prev-kv'],
  ['watch /app/ -- echo changed', 'watch /app/ --prefix -- echo changed'],
  ['watch pear apple', 'watch pear', 'watch apple', 'watch apple pear'],
  ['watch apple pear', 'watch pear'],
];

test.each(PROPOSALS)('every line that is proposed for %s finds a key', async (typed, ...proposed) => {
  const { enter, putKeys } = await openPage('color', '/app/a', 'apple', 'pear', '名字');
  expect((await enter(typed)).proposals).toEqual(proposed);
  for (const line of proposed) {
    const { output, stop } = await enter(line);
    await putKeys();
    expect(output().join('\n'), line).not.toMatch(/^0?$/);
    stop();
  }
});

test('a hint names the mistake', async () => {
  const { enter } = await openPage('color');
  for (const [line, hint] of [
    ['watch /new/', 'This watches only the one key /new/. For the keys that begin with /new/, use: watch /new/ --prefix'],
    ['del "x*"', 'Key x* does not exist. etcd has no patterns: * is ordinary text in a key.'],
    ['watch a a', 'Two arguments are a range, not two keys. This one is empty, because a does not sort after a. Try: watch a'],
    ['watch a b c', 'etcdctl ignored b c.'],
  ] as const)
    expect((await enter(line)).hint).toBe(hint);
});

test('an ordinary watch or del gets no hint, and no hint makes a request', async () => {
  const { run, enter } = await openPage('color', 'colors', 'a*');
  const before = run.journal().length;
  const lines = [
    'watch color',
    'watch later',
    'watch /app/ --prefix',
    'watch a z',
    'watch "a*"',
    'del later',
    'del /app/ --prefix',
  ];
  for (const line of lines) expect((await enter(line)).hint, line).toBe('');
  expect(run.journal()).toHaveLength(before + lines.length);
});

test('the headline says what is watched', async () => {
  const { enter, headline } = await openPage();
  for (const [line, english, chinese] of [
    ['watch /app/', 'the key /app/. It gets changes from revision 4 on.', '监听 /app/ 这个 key。'],
    ['watch /app/ --prefix', 'the prefix /app/. ', '监听以 /app/ 开头的 key。'],
    ['watch "" --prefix', 'all keys. ', '监听所有 key。'],
    ['watch a k', 'the keys from a up to k. It gets changes from revision 4 on. The range excludes k.', '监听 a 到 k 之间的 key。'],
    ['watch a --rev=9', 'the key a, from revision 9.', '从 revision 9 开始监听 a 这个 key。'],
  ] as const) {
    const { stop } = await enter(line);
    expect(headline()).toContain(`began to watch ${english}`);
    expect(headline(CHINESE)).toContain(chinese);
    stop();
  }
});

test('the headline and Why? say why a watch was refused', async () => {
  const { run, enter, headline, explanation } = await openPage();
  const why = async () => {
    const subject = headlineQuestion(run.frame(), explanation(), run.journal()) ?? expect.unreachable();
    return firstScreen((await run.query('why', run.live(), subject, false)) ?? expect.unreachable()).join('\n');
  };
  await enter('watch pear apple');
  expect(headline()).toMatch(/watch failed: the range from pear to apple is empty\. Two arguments are a range/);
  expect(await why()).toContain('n1 refused the watch: two arguments are a range, and this one is empty.');
  await enter('watch pear --rev=-1');
  expect(headline()).toMatch(/watch failed: mvcc: required revision has been compacted/);
  expect(await why()).toContain('required revision has been compacted');
});
