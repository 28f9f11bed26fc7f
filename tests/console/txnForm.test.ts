/** The txn form's command sends the form's request, at the prompt and in a real bash. A sketch fills the form. */
import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { prefixEnd, ZERO_ID } from '../../src/base/index.ts';
import {
  BLANK_COMPARE,
  BLANK_OPERATION,
  type CompareDraft,
  commandOfDraft,
  createShell,
  decodeNewlines,
  encodeNewlines,
  isTxnSketch,
  OPERATION_KINDS,
  type OperationDraft,
  rangeRequest,
  readSketch,
  type TxnDraft,
} from '../../src/console/index.ts';
import { createScripts } from '../../src/shell/index.ts';
import { scaled } from '../scale.ts';
import { run, stubTarget } from './support.ts';

const PIECES = [
  ...'"\'`$\\!%#&|;<>(){}*~^-= \t\n\r\0a7é键值，“（\u3000\u00a0⏎…😀',
  ...[
    '$HOME',
    '$(id)',
    '!!',
    '%s',
    '%PATH%',
    '\\n',
    'EOF',
    '--prefix',
    '--',
    '-h',
    'help',
    '&amp;',
    '<key>',
    '$ etcdctl ',
    '```',
    '$env:A',
  ],
];
const anyText = (minLength: number) => fc.string({ unit: fc.constantFrom(...PIECES), minLength, maxLength: 5 });
const anyNumber = fc.nat().map(String);
const anyCompare = fc.constantFrom('value', 'version', 'create', 'mod').chain((target) =>
  fc.record<CompareDraft>({
    target: fc.constant(target),
    key: anyText(1),
    result: fc.constantFrom('equal', 'notEqual', 'greater', 'less'),
    operand: target === 'value' ? anyText(0) : anyNumber,
  }),
);
const anyOperation = fc.record<OperationDraft>({
  kind: fc.constantFrom(...OPERATION_KINDS),
  key: anyText(1),
  value: anyText(0),
  lease: fc.constantFrom('694d77aa9e38260f', '1f'),
  revision: anyNumber,
});
const anyDraft = fc.record<TxnDraft>({
  compare: fc.array(anyCompare, { maxLength: 2 }),
  success: fc.array(anyOperation, { minLength: 1, maxLength: 3 }),
  failure: fc.array(anyOperation, { maxLength: 2 }),
});

function expectedRequest({ compare, success, failure }: TxnDraft): object {
  const bytes = (text: string) => Buffer.from(text).toString('latin1');
  const fields = { value: 'value', version: 'version', create: 'createRevision', mod: 'modRevision' };
  const operation = ({ kind, value, lease, revision, ...row }: OperationDraft) => {
    const key = bytes(row.key);
    const rangeEnd = kind.endsWith('prefix') ? prefixEnd(key) : '';
    if (kind.startsWith('del')) return { type: 'deleteRange', key, rangeEnd, prevKv: false };
    if (kind.startsWith('get')) return { ...rangeRequest(key, rangeEnd), revision: kind === 'get --rev' ? Number(revision) : 0 };
    const id = kind === 'put' ? ZERO_ID : lease.padStart(16, '0');
    return { type: 'put', key, value: bytes(value), lease: id, prevKv: false, ignoreValue: false, ignoreLease: false };
  };
  return {
    type: 'txn',
    compare: compare.map(({ target, key, result, operand }) => ({
      target,
      key: bytes(key),
      rangeEnd: '',
      result,
      [fields[target]]: target === 'value' ? bytes(operand) : Number(operand),
    })),
    success: success.map(operation),
    failure: failure.map(operation),
  };
}

function commandOf(draft: TxnDraft): string {
  const command = commandOfDraft(draft);
  return command.ok ? command.value : expect.fail(JSON.stringify(command.error));
}

const refusingTarget = () => stubTarget(() => ({ ok: false, error: { code: 'permissionDenied' } }));

it('sends exactly the form’s request, also when it is recalled', { tags: 'long' }, async () => {
  const scripts = createScripts();
  await fc.assert(
    fc.property(anyDraft, async (draft) => {
      const target = refusingTarget();
      const shell = createShell(target, ['n1:2379'], { scripts }, () => {});
      const enter = async (text: string) => {
        shell.submit(text);
        while (shell.state().running !== undefined) await new Promise(setImmediate);
      };
      await enter(commandOf(draft));
      shell.historyUp();
      await enter(decodeNewlines(encodeNewlines(shell.state().input)));
      expect(target.requests).toEqual([expectedRequest(draft), expectedRequest(draft)]);
      expect(shell.state().lines.filter((line) => line.kind === 'hint' && line.hint.code !== 'refused')).toEqual([]);
    }),
    { numRuns: scaled(40) },
  );
});

it('sends the same request from a real bash', async () => {
  const drafts = await fc.sample(anyDraft, { numRuns: scaled(100) });
  const standIn = String.raw`etcdctl() { IFS= read -rd '' input; printf '%s\0' "$input"; }`;
  const { stdout } = spawnSync('bash', { input: `${[standIn, ...drafts.map(commandOf)].join('\n')}\n`, encoding: 'utf8' });
  const target = refusingTarget();
  for (const stdin of stdout.split('\0').slice(0, -1)) run(['txn'], target, { stdin });
  expect(target.requests).toEqual(drafts.map(expectedRequest));
});

it.each<[Partial<CompareDraft>, Partial<OperationDraft>, string]>([
  [{}, {}, 'compare key'],
  [{ operand: '1' }, { key: 'a' }, 'compare key'],
  [{ key: 'a', target: 'mod' }, {}, 'compare operand'],
  [{ key: 'a', target: 'create', operand: '9007199254740993' }, {}, 'compare operand'],
  [{ key: 'a', target: 'version', operand: '３ ' }, { value: 'v' }, 'failure key'],
  [{}, { kind: 'put --lease', key: 'a', lease: 'ID' }, 'failure lease'],
  [{}, { kind: 'get --rev', key: 'a', revision: '-1' }, 'failure revision'],
])('names the invalid field of %j, %j', (compare, operation, problem) => {
  const [part, field] = problem.split(' ');
  const draft = {
    compare: [{ ...BLANK_COMPARE, ...compare }],
    success: [BLANK_OPERATION],
    failure: [{ ...BLANK_OPERATION, ...operation }],
  };
  expect(commandOfDraft(draft)).toEqual({ ok: false, error: { part, row: 0, field } });
});

it.each([
  ['txn if create("a") = "3"', 'create("a") = "3"|||', []],
  [
    'Bob: txn if mod("a") > "3" and value("b") != "x then y" then put a 1, del b; else get a --rev=2',
    'mod("a") > "3"|value("b") != "x then y"||put a 1|del b||get a --rev=2|',
    [],
  ],
  [
    'if   version("a") = "0"\nthen put a hello, world\nelse get a --prefix',
    'version("a") = "0"||put a "hello, world"||get a --prefix|',
    [],
  ],
  ['value（“a”） ＝ “好，的”', 'value("a") = "好，的"|||', []],
  ['txn put "a b" {"x":1} --lease=1f', String.raw`|put "a b" "{\"x\":1}" --lease=1f||`, []],
  ['etcdctl --endpoints=n2:2379 txn if mod("a") = "1"', 'mod("a") = "1"|||', ['--endpoints=n2:2379']],
  ['txn。。。 put a 1', '|put a 1||', []],
  ['txn seat', 'value("seat") = ""|||', []],
  ['txn if lease("a") = "1f" then put a long…, get a --limit=1', '|put a ""|get a||', ['lease("a") = "1f"', 'long…', '--limit=1']],
])('fills the form from %j', (sketch, lines, omitted) => {
  expect(isTxnSketch(sketch)).toBe(true);
  const content = readSketch(sketch) ?? expect.fail('no content');
  expect(commandOf(content.draft)).toBe(`etcdctl txn <<'EOF'\n${lines.replaceAll('|', '\n')}\nEOF`);
  expect(content.omitted).toEqual(omitted);
});

it('takes no command for a sketch', () => {
  const commands = [
    'txn',
    'txn -i',
    'txn  <<EOF',
    'txn 2>&1',
    'txn $FLAGS',
    'txn\nmod("a") > "0"',
    'put note: txn a',
    'value() { echo $(date) > f; }',
  ];
  expect(commands.filter(isTxnSketch)).toEqual([]);
});
