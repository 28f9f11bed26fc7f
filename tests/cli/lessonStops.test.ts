/**
 * A stop's parts, button and reveal, and named clients: from YAML to run files, links and assignments.
 *
 * @module-tag long
 */
import { assert, expect, it } from 'vitest';
import {
  challengeItem,
  encodeDocumentLink,
  inLanguage,
  lessonItem,
  readDocuments,
  writeDocumentFile,
} from '../../src/assignments/index.ts';
import { compile } from '../../src/compiler/compile.ts';
import { readSource } from '../../src/compiler/readLessonFile.ts';
import {
  DEFAULT_PARTS,
  decodeRunLink,
  encodeRunLink,
  formatVersionOf,
  readRun,
  runSchema,
  type SavedRun,
  stopsOf,
  writeRun,
} from '../../src/runs/index.ts';
import { withoutTexts } from '../../src/ui/learn/lessons/player/assignedLesson.ts';
import { withAnnotation } from '../../src/ui/regions/annotations/annotationHelpers.ts';
import { isValid } from '../runs/jsonSchema.ts';

const ASK = 'ask: Who?, answers: [{text: A, isRight: true, why: secret}, {text: B}]';
const TITLE = { en: 't', zh: 't' };

/** The first step is on line 4. */
function sourceOf(steps: readonly string[], rest = '') {
  const lines = ['until: all(n => commit(n) == 1)', ...steps].map((step) => `  - {${step}}\n`);
  return readSource(`title: t\nsteps:\n${lines.join('')}${rest}`, 'FILE');
}

async function scenesOf(steps: readonly string[], rest?: string): Promise<readonly [SavedRun, ...SavedRun[]]> {
  const { scenes, report } = await compile(sourceOf(steps, rest));
  expect(report.filter(({ isFailure }) => isFailure)).toEqual([]);
  assert(scenes[0]);
  return [scenes[0], ...scenes.slice(1)];
}

async function stagedScene(): Promise<SavedRun> {
  const steps = [
    `${ASK}, id: who, draw: [log]`,
    'say: Write., button: {en: Put, zh: 写入}',
    'do: [w = alice@n1$ put x 1, wait 100ms]',
    'reveal: {show: {view: store, command: w}, button: {en: secret, zh: 宕机}}, of: n2',
    'do: stop n1',
  ];
  return (await scenesOf(steps, 'clients: {alice: {en: Alice, zh: 小艾}}'))[0];
}

it('keeps the drawn parts until the next draw, also across scenes', async () => {
  const say = (draw: string) => `say: A, draw: ${draw}`;
  const scenes = await scenesOf([
    say('[]'),
    say('[log, links]'),
    'scene: {}',
    'say: A',
    say('[+terms, -log]'),
    say('[all, +elapsed]'),
    say('all'),
  ]);
  expect(scenes.map(({ marks }) => marks.map(({ draw }) => draw))).toEqual([
    [[], ['links', 'log']],
    [['links', 'log'], ['links', 'terms'], [...DEFAULT_PARTS, 'elapsed'], undefined],
  ]);
});

it('splits controls when one of them changes, and joins them when all are drawn', async () => {
  const [scene] = await scenesOf(
    ['[all, -prompt]', '[+prompt]', '[log, play]', '[-controls]'].map((draw) => `say: A, draw: ${draw}`),
  );
  expect(scene.marks.map(({ draw }) => draw)).toEqual([
    [...DEFAULT_PARTS.filter((part) => part !== 'controls'), 'quickActions', 'play', 'timeline', 'panels'],
    undefined,
    ['log', 'play'],
    ['log'],
  ]);
  expect(isValid(runSchema(4), writeRun(scene))).toBe(true);
  expect(readRun(writeRun(scene))).toMatchObject({ value: { run: { marks: scene.marks } } });
});

it.each([
  [1, 'draw: all, hiddenActions: [], manual: false', {}],
  [4, 'draw: []', { draw: [] }],
  [4, 'draw: [+links]', { draw: ['links', 'log'] }],
  [4, 'hiddenActions: [put, stop]', { hiddenActions: ['stop', 'put'] }],
  [4, 'manual: true', { manual: true }],
  [
    4,
    'runbook: {clues: [{en: C, zh: 线索}], steps: [{text: S, warning: {en: W, zh: 警告}, commands: "a\\nb\\n"}], guide: "https://etcd.io/docs"}',
    { runbook: { clues: [{ zh: 'C' }], steps: [{ warning: { zh: 'W' }, commands: 'a\nb' }], guide: 'https://etcd.io/docs' } },
  ],
])('writes an assignment of version %d for a challenge with %s', async (version, keys, fields) => {
  const { challenge } = await compile(sourceOf(['say: A, draw: [log]'], `challenge: {text: T, goal: leader() == n2, ${keys}}`));
  assert(challenge);
  const link = encodeDocumentLink(inLanguage({ title: '', items: [challengeItem({ title: TITLE, challenge })] }, 'en'));
  assert(link.ok);
  expect(link.value).toContain(`#assignment=${version}`);
  expect(readDocuments(link.value)).toMatchObject([{ value: { assignment: { items: [{ challenge: fields }] } } }]);
});

it.each(['http://etcd.io', 'javascript:void(0)', '//etcd.io', 'https://etcd.io@example.org/'])(
  'refuses the runbook link %s',
  async (url) => {
    const challenge = `challenge: {text: T, goal: leader() == n2, runbook: {steps: [{text: S}], guide: "${url}"}}`;
    await expect(async () => compile(sourceOf(['say: A'], challenge))).rejects.toThrow(/guide: .*https:/);
  },
);

it('gives a reveal its own moment and subject, which a file and a link keep', async () => {
  const scene = await stagedScene();
  expect(stopsOf(scene.marks)).toMatchObject([
    { id: 'who' },
    { button: { en: 'Put' } },
    { of: 'n2', show: { call: 1 }, draw: ['log'] },
  ]);
  expect(isValid(runSchema(3), writeRun(scene))).toBe(true);
  const link = encodeRunLink(scene);
  assert(link.ok);
  expect(link.value).toMatch(/^3/);
  expect(decodeRunLink(link.value)).toMatchObject({ value: { run: { marks: scene.marks, clients: scene.clients } } });
});

it('refuses a reveal before its question, and drops one that its question is moved past', async () => {
  const scene = await stagedScene();
  const [question] = scene.marks;
  assert(question);
  const moved = { ...question, at: scene.end };
  expect(readRun(writeRun({ ...scene, marks: [moved] }))).toMatchObject({ error: { problem: { code: 'order' } } });
  expect(readRun(writeRun({ ...scene, marks: withAnnotation(scene.marks, moved, question) })).ok).toBe(true);
});

it.each([
  [1, ['say: A, draw: all']],
  [2, ['say: A, show: keys']],
  [3, ['say: A, show: store']],
  [3, ['say: A, of: store']],
  [3, ['say: A, draw: []']],
  [3, ['say: A, button: B', 'do: stop n1']],
  [3, [ASK, 'reveal: ']],
  [3, ['do: alice@n1$ get x']],
  [3, ['say: A, draw: [prompt, quickActions, play, timeline, panels]']],
  [4, ['say: A, draw: [prompt]', 'do: alice@n1$ get x']],
  [4, [ASK, 'reveal: {draw: [-panels]}']],
])('writes version %d for %j', async (version, steps) => {
  expect((await scenesOf(steps)).map(formatVersionOf)).toEqual([version]);
});

it('writes an assignment of version 3, in one language if asked, and plays it without its texts', async () => {
  const scene = await stagedScene();
  const assignment = inLanguage({ title: '', items: [lessonItem({ title: TITLE, scenes: [scene] })] }, 'en');
  const file = writeDocumentFile(assignment);
  assert(file.ok);
  expect(file.value).toContain('"etcdscope assignment 3"');
  expect(file.value).not.toContain('"zh"');
  expect(readDocuments(file.value.replace('assignment 3', 'assignment 2'))).toMatchObject([{ ok: false }]);
  expect(encodeDocumentLink(assignment)).toMatchObject({ value: expect.stringMatching(/^#assignment=3/) });
  const played = withoutTexts(scene, { id: '', title: TITLE, scenes: [scene] });
  expect(played.marks.map(({ at }) => at)).toEqual(stopsOf(scene.marks).map(({ at }) => at));
  expect(JSON.stringify(played.marks)).not.toMatch(/secret|n2|store/);
});

it('runs the commands of a named client as one client, and pauses them all', async () => {
  const [{ journal, clients, marks }] = await scenesOf(
    [
      'do: [n1$ get x, a = alice@n1$ put x 1, b = alice@n2$ put y 1, c = bob@n1$ get x, pause client alice, wait 1s]',
      'expect: waits(a) && waits(b) && ok(c)',
      'do: resume client alice',
      'expect: ok(a) && ok(b)',
      'say: A, show: {view: inspector, command: a}',
    ],
    'clients: {alice: Alice}',
  );
  expect(journal.map(({ action }) => 'client' in action && action.client)).toEqual([1, 2, 2, 3, 2, 2]);
  expect(clients).toEqual([
    { client: 2, name: 'Alice' },
    { client: 3, name: 'bob' },
  ]);
  expect(marks[0]?.show?.call).toBe(2);
});

it.each([
  ['puts a stop after the actions before it, and before those after it', 'say: A, draw: [log]', [-1, 1]],
  ['keeps the time of a stop in a file that earlier releases can compile', 'say: A', [0, 1]],
])('%s', async (_, stop, order) => {
  const [{ journal, marks }] = await scenesOf(['do: stop n1', stop, 'do: start n1']);
  expect(journal.map(({ at }) => Math.sign(at - (marks[0]?.at ?? 0)))).toEqual(order);
});

it.each([
  [['say: A, draw: [timer]'], /^FILE:4: draw: unknown part timer.*timers/],
  [['say: A, draw: [log, +terms]'], /^FILE:4: draw: expected either/],
  [['say: A, draw: "log, terms"'], /^FILE:4: draw: several parts/],
  [['say: A, draw: [log，terms]'], /^FILE:4: draw: .*is not ASCII/],
  [['say: A, draw: [＋log]'], /^FILE:4: draw: .*is not ASCII/],
  [['say: A, button: B'], /^FILE:4: button: names no action/],
  [['say: A, button: B', 'do: wait 1s', 'say: C', 'do: stop n1'], /^FILE:4: button: names no action/],
  [[`${ASK}, button: B`], /^FILE:4: button: has no effect on ask/],
  [['reveal: '], /^FILE:4: reveal: has no question/],
  [[ASK, 'reveal: ', 'reveal: '], /^FILE:6: reveal: has no question/],
  [[ASK, 'scene: {}', 'reveal: '], /^FILE:6: reveal: has no question/],
  [[ASK, 'reveal: It is A.'], /^FILE:5: reveal: takes no text/],
  [[`${ASK}, id: a`, `${ASK}, id: a`], /^FILE:5: id: another/],
  [['do: pause client alice'], /^FILE:4: do: no earlier command/],
  [['do: alice＠n1$ get x'], /^FILE:4: do: .*is not ASCII/],
  [['do: 小艾@n1$ get x'], /^FILE:4: do: a client’s name/],
])('rejects %j', (steps, message) => {
  expect(() => sourceOf(steps)).toThrow(message);
});

it('rejects the display name of a client that no command has', () => {
  expect(() => sourceOf(['do: alice@n1$ get x'], 'clients: {alcie: A}')).toThrow('FILE:5: alcie: no command has this client');
});
