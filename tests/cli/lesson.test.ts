/** Reading a lesson file: texts survive YAML, and mistakes are rejected with their line before anything plays. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decodeText } from '../../src/cli/shared/readInputFiles.ts';
import { COMMAND_FUNCTIONS } from '../../src/compiler/commandRunner.ts';
import { LessonError } from '../../src/compiler/index.ts';
import { readSource } from '../../src/compiler/readLessonFile.ts';
import { CLUSTER_FUNCTIONS, MESSAGE_FUNCTIONS } from '../../src/lessons/index.ts';

/** The first step is on line 3. */
const lessonOf = (steps: string) => `title: t\nsteps:\n${steps.replace(/^/gm, '  ')}\n`;
const lastStep = (steps: string) => readSource(lessonOf(steps), 'FILE').scenes[0]?.steps.at(-1);

function errorOf(text: string): string {
  try {
    readSource(text, 'FILE');
  } catch (error) {
    if (error instanceof LessonError) return error.message;
    throw error;
  }
  return 'accepted';
}

it('docs/lesson-reference.md lists every function of conditions', () => {
  const page = readFileSync(new URL('../../docs/lesson-reference.md', import.meta.url), 'utf8');
  expect(
    Object.keys({ ...CLUSTER_FUNCTIONS, ...COMMAND_FUNCTIONS, ...MESSAGE_FUNCTIONS }).filter(
      (name) => !page.includes(`\`${name}(`),
    ),
  ).toEqual([]);
});

describe('a text stays as written', () => {
  it.each<[string, unknown]>([
    ['- say: 2.50', '2.50'],
    ['- say: 007', '007'],
    ['- say: null', 'null'],
    ['- say: True', 'True'],
    ['- say: !Look here!', '!Look here!'],
    ['- say: ! Look', '! Look'],
    ['- say: !!str 5', '5'],
    ['- say: one # a comment', 'one'],
    ['- say: "#1: *a* &b"', '#1: *a* &b'],
    ['- say: 注意：“多数派”，三个！', '注意：“多数派”，三个！'],
    ['- say: |-\n    en：a\n    zh：b', 'en：a\nzh：b'],
    ['- say: {zh: 多数派}', '多数派'],
    ['- say: {en: quorum}', 'quorum'],
    ['- say: {en: 1.0, zh: 1.00}', { en: '1.0', zh: '1.00' }],
    ['- say: &again Again\n- say: *again', 'Again'],
    ['- say: &both {en: a, zh: b}\n- say: {<<: *both, zh: c}', { en: 'a', zh: 'c' }],
    ['- &step\n  say: Twice\n- *step', 'Twice'],
  ])('%j', (steps, text) => {
    expect(lastStep(steps)).toMatchObject({ mark: { text } });
  });

  it.each(['1.20', '0x1F', '1e3'])('the title %s', (title) => {
    expect(readSource(`title: ${title}\nsteps: []`, 'FILE').title).toEqual({ en: title, zh: title });
  });

  it('answers that look like numbers and booleans', () => {
    const step = lastStep('- ask: q\n  answers: [{text: 3, isRight: true}, {text: false, why: 0.50}]');
    expect(step).toMatchObject({ mark: { answers: [{ text: '3' }, { text: 'false', why: '0.50' }] } });
  });

  it.each(['!ok(a)', '! ok(a)', '!!ok(a)', '!(ok(a) || waits(a))', '!waits(a) && leader() != n1'])('the condition %s', (text) => {
    for (const step of [`expect: ${text}`, `expect: [${text}]`, `expect:\n    - ${text}`])
      expect(lastStep(`- do: a = n1$ get x\n- ${step}`)).toMatchObject({ conditions: [{ text }] });
  });
});

it.each<[string, string]>([
  // YAML symbols
  ['- say: &more to come', '3: &more is an anchor that is never used'],
  ['- expect: && leader()', '3: && is an anchor'],
  ['- say: *Note*', '3: *Note* is an alias without an anchor'],
  ['- say: **Bold** text', 'if a text starts with *, put the whole text in quotes'],
  ['- &loop [*loop]', '3: *loop refers to itself'],
  ['- say: #1 rule', '3: say: is empty; if the text starts with #'],
  ['- say: Rule #1 of Raft', '3: say: “#1” starts a YAML comment'],
  ['- say:\n    zh: 第 #2 条', '4: zh: “#2” starts a YAML comment'],
  ['- say: > 3 members', 'if a text starts with >, put the whole text in quotes'],
  ['- say: >3', '3: if a text starts with >'],
  ['- say: [draft]', '3: say: expected a text'],
  ['- say: {en: Yes, it does}', '3: unknown key it does (known: en, zh); if a text has a comma'],
  ['- say: Note: this', 'if a text has a colon, put the whole text in quotes'],
  ['- say:\n    en:a\n    zh:b', '4: “en:” needs a space after the colon'],
  // Full-width punctuation
  ['- say：多数派', '3: “：” (U+FF1A) is not ASCII: write : instead'],
  ['- say:\n    en: a\n    zh：b', '5: “：” (U+FF1A)'],
  ['- say: {en: a，zh: b}', '3: “，” (U+FF0C)'],
  ['- say: ｛en: a, zh: b｝', '3: “｛” (U+FF5B)'],
  ['- say:\u3000hi', '3: “\u3000” (U+3000) is not ASCII: write a plain space instead'],
  ['- say: a\n－ say: b', '4: “－” (U+FF0D)'],
  ['- do:\n  \u3000- stop n1', '4: “\u3000” (U+3000)'],
  ['- do: n1$ put k ‘a b’', '3: do: “‘” (U+2018)'],
  ['- do: n1$ put k “多数 派”', '3: do: ““” (U+201C)'],
  ['- do: n1$ get k ｜ wc', '3: do: “｜” (U+FF5C)'],
  ['- do: n1$ get k —prefix', '3: do: “—” (U+2014)'],
  ['- do: n1$ get 键｜wc', '3: do: “｜” (U+FF5C)'],
  ['- do: n1$ get 键\u3000--prefix', '3: do: “\u3000” (U+3000)'],
  ['- do: n1＄ get k', '3: do: “＄” (U+FF04)'],
  ['- do: stop n1、n2', '3: do: “、” (U+3001)'],
  ['- do: wait ３s', '3: do: “３” (U+FF13)'],
  ['- until: leader（） > 0', '3: until: “（” (U+FF08)'],
  ['- until: ！leader()', '3: until: “！” (U+FF01)'],
  ['- until: kv(n1, k) == “a”', '3: until: ““” (U+201C)'],
  ['- scene: {members：5}', '“：” (U+FF1A)'],
  // Keys without effect
  ['- do: stop n1\n  within: 1s', '4: within: has no effect on do; it belongs to until'],
  ['- expect: leader()\n  of: n1', '4: of: has no effect on expect; it belongs to say or ask'],
  ['- until: leader()\n  of: log', '4: of: has no effect on until'],
  ['- say: a\n  answers: []', '4: answers: has no effect on say'],
  ['- ask: a\n  within: 1s', '4: within: has no effect on ask'],
  ['- scene: {}\n  of: n1', '4: of: has no effect on scene'],
  ['- ask: a\n  answers:\n    - {text: b, isright: true}', '5: unknown key isright; did you mean isRight?'],
  ['- untill: leader()', '3: unknown key untill; did you mean until?'],
  ['- say: one\n  ask: two', '4: ask: a step has exactly one of'],
  ['- do: []', '3: do: is empty'],
  ['- scene: {electionTimeouts: {4: [10]}}', '3: 4: unknown member n4'],
  // Members, actions and times
  ['- say: a\n  of: n4', '4: of: unknown member n4 (known: n1, n2, n3)'],
  ['- say: a\n  of: n12', '4: of: Expected one of n1, n2, '],
  ['- ask: a\n  answers:\n    - text: b\n    - text: c', '4: answers: no answer is right: add “isRight: true”'],
  ['- do:\n    - wait 1s\n    - stop n2,n4', '5: do: unknown member n4'],
  ['- do: |\n    stop n1\n    n12$ get x', '5: do: unknown member n12'],
  ['- do: n1$ move-leader $n5', '3: do: unknown member n5'],
  ['- do: isolat n1', '3: do: unknown action isolat; did you mean isolate?'],
  ['- do: cut 1-1', '3: do: cannot read “cut 1-1”; an example is “cut 1-3”'],
  ['- do: stop', '3: do: cannot read “stop”'],
  ['- do: slow 1-3 80', '3: do: cannot read “slow 1-3 80”; an example is “slow 1-3 200ms”'],
  ['- do: wait 2', '3: do: expected a time with the unit ms or s'],
  ['- until: leader()\n  within: soon', '4: within: expected a time'],
  ['- do: wait 100000s', '3: do: the scene is too long'],
  ['- do: wait 2000s\n- do: wait 2000s', '4: do: the scene is too long'],
  ['- until: leader()\n  within: 99999s', '4: within: is too long'],
  // Conditions
  ['- until: leader( == 1', '3: until: expected a value, at “== 1”'],
  ['- expect:\n    - leader()\n    - term(n4) > 0', '5: expect: unknown member n4'],
  ['- expect: ok(w)\n- do: w = n1$ get x', '3: expect: unknown command w'],
  ['- do: w = n1$ get x\n- scene: {}\n- expect: ok(w)', '5: expect: unknown command w'],
])('rejects the steps %j', (steps, message) => {
  expect(errorOf(lessonOf(steps))).toContain(/^\d/.test(message) ? `FILE:${message}` : message);
});

it.each<[string, string]>([
  ['', '1: steps is missing'],
  ['steps: 5', '2: steps: expected a list'],
  ['steps：\n  - say: a', '2: “：” (U+FF1A)'],
  ['steps: [', '2: '],
  ['scenario: {members: 12}\nsteps: []', '2: scenario.members: Must be between 1 and 9.'],
  ['scenario:\n  seed: 1\n  member: 5\nsteps: []', '4: scenario.member: Unknown field. Did you mean “members”?'],
  ['scenario:\n  uneven:\n    1-5: 0.1\nsteps: []', '4: 1-5: unknown member n5'],
  ['steps: []\nchallenge:\n  text: a\n  title: b', '5: unknown key title'],
  ['steps: []\nchallenge:\n  text: a\n  why: b', '5: why: has no effect without a goal'],
  ['steps: []\nchallenge:\n  text: a\n  steps:\n    - say: b', '6: say: has no effect in a challenge'],
  ['steps: []\nchallenge:\n  text: a\n  goal: leader() == n4', '5: goal: unknown member n4'],
  ['steps: []\nchallenge:\n  text: a\n  goal: leader()\n  allowed: [writ]', '6: unknown kind of action writ; did you mean write?'],
  ['steps: []\nchallenge:\n  text: a\n  goal: leader()\n  limit: 31m', '6: limit: must be from 1ms to 1800s'],
  ['steps: []\nchallenge:\n  text: a\n  goal: leader()\n  impossibleAfter: true', '6: impossibleAfter: needs why'],
  ['steps: []\nchallenge:\n  text: a\n  goal: ok(w)', '5: goal: unknown function ok'],
])('rejects the file %j', (text, message) => {
  expect(errorOf(`title: t\n${text}`)).toContain(`FILE:${message}`);
});

it('knows a member after member add', () => {
  const steps = '- do: n1$ member add n4 --peer-urls=http://n4:2380\n- until: role(n4) == follower';
  expect(errorOf(lessonOf(steps))).toBe('accepted');
  expect(errorOf(lessonOf(`${steps} && term(n5) > 0`))).toContain('unknown member n5');
});

it.each<[string, (text: string) => Buffer]>([
  ['a BOM and CRLF', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['CR', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
])('counts lines in a file saved with %s', (_, save) => {
  const file = save(lessonOf('- say: 多数派\n- do: |\n    wait 1s\n    stop n8'));
  expect(errorOf(decodeText(file.toString('latin1'), 'FILE'))).toContain('FILE:6: do: unknown member n8');
});
