/**
 * Playing a lesson: the example of docs/lessons.md, the report, and commands that run through the prompt's shell.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compile } from '../../src/compiler/compile.ts';
import { compileOwnLesson } from '../../src/compiler/compileOwnLesson.ts';
import { readSource } from '../../src/compiler/readLessonFile.ts';
import { formatReport, type ReportEntry } from '../../src/compiler/report.ts';
import { readRunFile, writeRunFile } from '../../src/runs/index.ts';

const failuresOf = (report: readonly ReportEntry[]) =>
  report.filter(({ isFailure }) => isFailure).map(({ line, text }) => `${line}: ${text}`);

/** Plays steps after n1 has been elected. The first step is on line 5. */
function play(...steps: readonly string[]) {
  const head = ['title: t', 'scenario: {electionTimeouts: {1: [10], 2: [19], 3: [19]}}', 'steps:', '- until: leader()'];
  return compile(readSource([...head, ...steps].join('\n'), 'FILE'));
}

function yamlBlocks(doc: string): string[] {
  const page = readFileSync(new URL(`../../docs/${doc}`, import.meta.url), 'utf8');
  return [...page.matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, text = '']) => text);
}

it.each(['lessons.md', 'lessons.zh-CN.md'])('the editor accepts the example of docs/%s after each of its blocks', async (doc) => {
  const blocks = [...yamlBlocks(doc), ...yamlBlocks('lesson-reference.md')];
  expect(blocks).toHaveLength(5);
  let text = 'title: t\n';
  for (const block of blocks) {
    text += block;
    expect((await compileOwnLesson(text)).problems).toEqual([]);
  }
  // The mistake that the how-to asks its reader to try.
  const { problems } = await compileOwnLesson(text.replace('stop n3', 'stop n1'));
  expect(problems.map(({ line }) => text.split('\n')[line - 1])).toEqual(['  - expect: ok(second)']);
});

it('compiles the example of docs/lessons.md into a run that the page opens', async () => {
  const example = `title: t\n${yamlBlocks('lessons.md').join('')}`;
  const { scenes, report } = await compile(readSource(example, 'majority.yaml'));
  const [run] = scenes;
  expect(failuresOf(report)).toEqual([]);
  expect(formatReport('majority.yaml', report)).toMatch(/\n {4}6 {3}1\.\d{3} s {2}until all\(n => commit/);
  expect(run?.marks.map(({ type }) => type)).toEqual(['caption', 'caption', 'question', 'caption', 'caption']);
  expect(run && readRunFile(writeRunFile(run))).toEqual({ ok: true, value: { run, ignored: [] } });
});

it.each([
  ['allowed: [write]', /the solution does not reach the goal \(stop is not allowed/],
  ['limit: 100ms', /the solution does not reach the goal \(timeout/],
  ['always: leader()', /the solution does not reach the goal \(violated/],
])('judges a solution by the rule %s', async (rule, message) => {
  const fields = ['text: t', 'steps: [until: leader()]', 'goal: term(leader()) > 1', 'solution: [do: [stop n1, wait 5s]]', rule];
  const { report } = await play('challenge:', ...fields.map((field) => `  ${field}`));
  expect(failuresOf(report)).toEqual([expect.stringMatching(message)]);
});

it('resolves leader when a fault line runs, and fails if there is none', async () => {
  const { scenes } = await play('- do: stop leader');
  expect(scenes[0]?.journal.map(({ action }) => action)).toEqual([{ type: 'crash', member: 1 }]);
  await expect(play('- do: [stop leader, wait 1ms, pause leader]')).rejects.toThrow('FILE:5: do: there is no leader now');
});

it('refuses a fault of a client that has run no command', async () => {
  await expect(play('- do: [n1$ watch x, pause client 2]')).rejects.toThrow('there is no client 2');
  const { scenes } = await play('- do: [n1$ watch x, pause client 1]');
  expect(scenes[0]?.journal.at(-1)?.action).toEqual({ type: 'pauseClient', client: 1 });
});

it('counts a crash or a start in the same instant when it checks whether a member is running', async () => {
  const { scenes } = await play('- do: [stop 2, wipe 2, stop 1, start 1 --force-new-cluster]');
  expect(scenes[0]?.journal.map(({ action }) => action.type)).toEqual(['crash', 'wipe', 'crash', 'forceNewCluster']);
  await expect(play('- do: stop 2', '- do: [start 2, wipe 2]')).rejects.toThrow('n2 is running; stop it first');
});

it('reports each failed expectation with its line and the actual value', async () => {
  const { report } = await play(
    '- until: leader() == n2',
    '  within: 1s',
    '- expect:',
    '  - leader() == n1',
    '  - commit(n1) == 1 && kv(n1, x) == 5',
    '  - ! leader()',
  );
  expect(failuresOf(report)).toEqual([
    '5: after 1 s it still does not hold that leader() == n2: found 1',
    '9: expected commit(n1) == 1 && kv(n1, x) == 5, and found “” in the clause kv(n1, x) == 5',
    '10: expected ! leader(), and found false',
  ]);
  expect(formatReport('FILE', report)).toContain('not as expected: FILE:5, FILE:9, FILE:10');
});

it.each([
  ['put a 1 && get a --print-value-only | tr 1 2', 'OK 2'],
  ['for i in 1 2 3; do put k$i v >/dev/null; done; get k --prefix --keys-only | grep -c k', '3'],
  ['put a $((6 * 7)); sleep 0.2; echo "is $(get a --print-value-only)"', 'OK is 42'],
  ['put a "“多数 派”" && get a --endpoints=localhost:2379', 'OK a “多数 派”'],
  ['txn <<EOF\n\n    put a 1\n\n\n    EOF', 'SUCCESS OK'],
  ['for i in 1 2; do\n      echo $i\n    done', '1 2'],
])('runs %j as the prompt does', async (command, output) => {
  const { report } = await play(`- do: |\n    c = n1$ ${command}`, '- until: ok(c)', `- expect: prints(c) == "${output}"`);
  expect(failuresOf(report)).toEqual([]);
});

it('runs scripts concurrently, shares files and variables, and is deterministic', async () => {
  const steps = [
    '- do:',
    '  - wait 100ms',
    '  - slow = n2$ sleep 1; get k --print-value-only | cat',
    '  - w = n3$ watch k | grep new',
    '  - n1$ KEY=k',
    '  - n1$ echo new > file',
    '  - wait 100ms',
    '  - p = n1$ put $KEY $(cat file)',
    '- until: ok(slow)',
    '- expect: [ok(p), prints(slow) == new, prints(w) == new, waits(w), took(slow) > 1s && took(slow) < 1100ms]',
  ];
  const first = await play(...steps);
  expect(failuresOf(first.report)).toEqual([]);
  expect(await play(...steps)).toEqual(first);
});

it('rejects an action on a member whose member add has not succeeded', async () => {
  await expect(play('- do: [n1$ member add n4 --peer-urls=http://n4:2380, start n4]')).rejects.toThrow(
    'FILE:5: do: n4 is not a member',
  );
});

it('has no value for the store of a stopped member, or for a member whose member add failed', async () => {
  const { report } = await play(
    '- do: [n1$ put x 1, wait 200ms, stop n3, pause n2, n1$ member add n4 --peer-urls=http://n4:2380, wait 200ms]',
    '- expect: ["kv(n2, x) == 1", last(n3) == 2, "kv(n3, x) != 1", role(n4) != leader]',
  );
  expect(failuresOf(report)).toEqual([
    '6: expected kv(n3, x) != 1, and found no value: n3 is stopped',
    '6: expected role(n4) != leader, and found no value: n4 is not a member',
  ]);
});

it('ends a scene whose last command loops forever', async () => {
  expect(failuresOf((await play('- do: n1$ while true; do sleep 5000; done')).report)).toEqual([]);
});

it('names a YAML comment that cuts a quoted text in a condition', () => {
  expect(() => play('- expect: kv(n1, x) == "a # b"')).toThrow('FILE:5: expect: “# b"” is a YAML comment');
});

it('treats an error from etcd and a grep without a match as results', async () => {
  const { report } = await play(
    '- do: [a = n1$ get x --rev=9, b = n1$ get x | grep y, c = n1$ get x --rev=9 | cat, d = n1$ false, wait 200ms]',
    '- expect: [failed(a), failed(b), ok(c), failed(d)]',
  );
  expect(failuresOf(report)).toEqual([]);
});

it.each([
  ['ptu x 1', 'unknown command "ptu"'],
  ['get x --prefx', 'unknown flag: --prefx'],
  ['put x "open', 'quote'],
  ['put x hello world', 'world'],
  ['put x 「多数 派」', '“「” (U+300C)'],
  ['put x', 'waits for typed input'],
  ['lease grnat 5', 'Did you mean: lease grant 5'],
  ['put a 1 //note', 'Comments begin with #'],
  ['lease frobnicate 5', 'the subcommand is unknown'],
  ['lease grant soon', 'bad TTL'],
  ['get x | frobnicate', 'frobnicate'],
  ['get x | sort --bogus | cat', 'sort: '],
  ['cat missing | wc -l', 'No such file'],
  ['get x |', 'syntax error'],
  ['sleep 30; frobnicate', 'frobnicate'],
  ['sleep 2; sleep 2; get x --prefx', 'unknown flag'],
  ['timeout 3 etcdctl watch x; frobnicate', 'frobnicate'],
  ['nosuch 2>/dev/null | cat', 'nosuch'],
  ['nosuch >log 2>&1', 'nosuch'],
  ['put x 1 --endpoints=n7:2379', 'no member listens at n7:2379'],
  ['watch x --endpoints=n1:2739 | cat', 'no member listens at n1:2739'],
])('fails the lesson because %j cannot run', async (command, reason) => {
  const playing = play(`- do: n1$ ${command}`);
  await expect(playing).rejects.toThrow(`FILE:5: do: cannot run “${command}”`);
  await expect(playing).rejects.toThrow(new RegExp(`”: .*${reason.replace(/[()+]/g, '\\$&')}`));
});
