/**
 * Each notation in which the page draws a request runs when it is typed, or its hint leads to the txn form or to the command.
 *
 * @module-tag long
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { txnSketchOf } from '../../src/console/index.ts';
import { ENGLISH, formatRichHint, partsOf } from '../../src/i18n/index.ts';
import { SECOND } from '../../src/sim/index.ts';
import { openPrompt } from './support.ts';

async function proposalsFor(line: string): Promise<readonly string[]> {
  const proposals: string[] = [];
  const terminal = new Terminal({
    members: 1,
    onDone: ({ hints }) => {
      proposals.push(...hints.flatMap((hint) => txnSketchOf(hint) ?? []));
      const parts = hints.flatMap((hint) => partsOf(formatRichHint(ENGLISH, hint, [])));
      proposals.push(...parts.flatMap((part) => (typeof part === 'string' ? [] : part.line)));
    },
  });
  await terminal.enter(line, SECOND);
  return proposals;
}

test.each([
  ['suggestion', 'txn…'],
  ['Store', 'txn if create("a") = "3"'],
  ['Store', 'Bob: txn if mod("job/694…a1b") < "3" and mod("b") > "1"'],
  ['Store', 'and value("a") != "x"'],
  ['Store', 'then put a 1, del b; else get a'],
  ['Store', 'txn put a 1'],
  ['Store', 'txn if create（“a”） = “3”'],
  ['client history', 'etcdctl txn seat'],
  ['inspector', 'version("a") > "0"'],
  ['practice', 'if   value("a") = "1"\nthen put a 2\nelse get a'],
])('%s: %j leads to the form', async (_place, line) => {
  expect(await proposalsFor(line)).toEqual([line.replace('etcdctl ', '')]);
});

const { entry, short } = ENGLISH.log;

test.each([
  [short.txn, 'txn…'],
  [entry.txn, 'txn…'],
  [entry.delete('a'), 'del a'],
  [short.revoke, 'lease revoke ID'],
  [entry.revoke('1f'), 'lease revoke 1f'],
  ['lease grant', 'lease grant --help'],
  ['lock job: txn', 'lock job'],
  ['elect db a: lease grant', 'elect db a'],
  ['小艾: get a --rev=2', 'get a --rev=2'],
  ['client 1: put a 1 --lease=694…a1b', 'lease list'],
  ['put a hello world', 'put a "hello world"'],
  ['get a --count-only', 'get a --count-only --write-out=fields'],
  ['member add n4 --learner', 'member add n4 --learner --peer-urls=http://n4:2380'],
  ['progress', 'watch -i'],
])('%j proposes %j', async (line, proposal) => {
  expect(await proposalsFor(line)).toContain(proposal);
});

test('a log entry’s put writes its value', async () => {
  const { paste, store } = openPrompt();
  await paste(entry.put('a', '1'));
  expect(await store()).toEqual({ a: '1' });
});

test('the command on each lesson button is accepted or gets a proposal', async () => {
  const folder = new URL('../../src/lessons/sources/', import.meta.url);
  const sources = readdirSync(folder).flatMap((name) =>
    name.endsWith('.yaml') ? readFileSync(new URL(name, folder), 'utf8') : [],
  );
  const lines = new Set([...sources.join('\n').matchAll(/button:[^`\n]*`([a-z][^`]*)`/g)].map(([, line = '']) => line));
  expect(lines.size).toBeGreaterThan(20);
  const { paste } = openPrompt();
  await paste('put a 1\n'.repeat(10));
  for (const line of lines) {
    const [result] = await paste(line, 0.1);
    if (result?.err !== '') expect(await proposalsFor(line), line).not.toEqual([]);
  }
});

test.each([
  ['txnLookalike', ['create（“a”） = “3”', 'mod("a") ＞ "3"', 'value(‘a’) = ‘好’']],
  ['txnHeading', ['compares:', 'if', '如果：', '\nsuccess requests (get, put, del):', '\n\nelse']],
  ['txnComment', ['# if', '\n// then']],
  ['txnSketch', ['if create("a") = "3"', '\nthen put a 1']],
  ['txnCompare', ['value("a")="好，的"']],
])('%s names the mistake in the input of txn', async (code, inputs) => {
  const { paste } = openPrompt();
  for (const input of inputs) expect((await paste(`txn -i <<'EOF'\n${input}\n\n\n\nEOF`))[0]?.hints.at(0), input).toBe(code);
});
