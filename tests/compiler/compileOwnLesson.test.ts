/** A lesson that is compiled for the page. */
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { compileOwnLesson, decodeLessonFile } from '../../src/compiler/index.ts';
import { INTRO_ID, loadLesson } from '../../src/lessons/index.ts';
import { SIMPLE_PARTS, sitesOf } from '../../src/runs/index.ts';

/** The first step is on line 3. */
const lessonOf = (...steps: string[]) => `title: 标题\nsteps:\n${steps.map((step) => `  - ${step}\n`).join('')}`;
const problemsOf = async (text: string) =>
  (await compileOwnLesson(text)).problems.map(({ line, message }) => `${line}: ${message}`);
const FENCE = '```';
const LESSON = lessonOf('say: 你好', `say: |\n      ${FENCE}\n      steps: 1\n      ${FENCE}`);

it.each([INTRO_ID, 'L05'])('equals the built-in lesson %s', async (id) => {
  const text = readFileSync(`src/lessons/sources/${id}.yaml`, 'utf8');
  expect((await compileOwnLesson(`id: copy\n${text}`)).lesson).toEqual({ ...(await loadLesson(id)), id: 'own:copy' });
});

it('names its network, whose sites follow the members of each scene', { tags: 'long' }, async () => {
  const scenes = ['{members: 5, jitter: 0}', '{network: three-zones}', '{network: uniform}'];
  const text = lessonOf('say: a', ...scenes.flatMap((scene) => [`scene: ${scene}`, 'say: a']));
  const { lesson } = await compileOwnLesson(`scenario: {network: two-sites}\n${text}`);
  const sites = lesson?.scenes.map(({ scenario }) =>
    sitesOf(scenario)
      .map(({ number }) => number)
      .join(''),
  );
  expect(sites).toEqual(['112212121', '111222121', '123123123', '']);
  expect(await problemsOf(`scenario:\n  network: moon\n${text}`)).toEqual([
    '2: scenario.network: expected one of uniform, one-rack, three-zones, two-sites',
  ]);
});

it('takes its id from the title, unless it has one', async () => {
  const idOf = async (text: string) => (await compileOwnLesson(text)).lesson?.id;
  expect(await idOf(LESSON)).toMatch(/^own:[0-9a-f]{12}$/);
  expect(await idOf(lessonOf('say: edited'))).toBe(await idOf(LESSON));
  expect(await idOf(LESSON.replace('标题', 'other'))).not.toBe(await idOf(LESSON));
  expect(await idOf(LESSON.replace('标题', 'e\u0301'))).toBe(await idOf(LESSON.replace('标题', '\u00e9')));
  expect(await problemsOf(`id: a/b\n${LESSON}`)).toEqual(['1: id: expected up to 64 ASCII letters, digits, - and _']);
});

it('has a line for each step of the player', async () => {
  const ask = '{ask: q, answers: [{text: a, isRight: true, why: w}, {text: b, why: w}]}';
  const text = lessonOf(ask, ask, 'say: s', 'do: wait 1ms', 'reveal:', 'scene: {}', ask);
  expect(await compileOwnLesson(text)).toMatchObject({ problems: [], stepLines: [3, 3, 4, 5, 7, 9, 9] });
});

it('draws the Simple view, with changes', async () => {
  const { lesson } = await compileOwnLesson(lessonOf('{say: a, draw: simple}', '{say: b, draw: [simple, +card]}'));
  expect(lesson?.scenes[0]?.marks.map(({ draw }) => new Set(draw))).toEqual([
    new Set(SIMPLE_PARTS),
    new Set([...SIMPLE_PARTS, 'card']),
  ]);
});

it.each([
  ["1 == 1 && (kv(n1, x) == '&&' && 2 == 2) && 3 == 4", "“” in the clause kv(n1, x) == '&&'"],
  ['(1 == 2 || 1 == 3) && 1 == 1', 'false in the clause (1 == 2 || 1 == 3)'],
])('names the clause that fails in %s', async (condition, found) => {
  expect(await problemsOf(lessonOf(`expect: ${condition}`, 'say: s'))).toEqual([`3: expected ${condition}, and found ${found}`]);
});

it('places a stop after the events of its instant, also in a lesson without draw', async () => {
  const { lesson } = await compileOwnLesson(lessonOf('do: stop n2', 'say: s'));
  expect(lesson?.scenes[0]?.marks[0]?.at).toBe(2_001);
});

it('tells a fault from a command', async () => {
  expect(await problemsOf(lessonOf('do: n1$ crash n3', 'say: s'))).toEqual([expect.stringMatching(/^3: .*write “crash n3”$/)]);
});

it('needs a stop', async () => {
  expect(await problemsOf(lessonOf('do: wait 1s'))).toEqual(['2: steps: the lesson has no stop: add a say or an ask']);
});

describe('is the same', () => {
  it.each<[string, string, number]>([
    ['with a BOM and CRLF', `\ufeff${LESSON.replaceAll('\n', '\r\n')}`, 0],
    ['in a fence', `${FENCE}yaml\n${LESSON}${FENCE}`, 1],
    ['in an unclosed fence', `~~~\n${LESSON}`, 1],
    ['among prose and other code', `Run this:\n${FENCE}sh\nls\n${FENCE}\n${FENCE}\n${LESSON}${FENCE}\nNote: *enjoy*!\n`, 5],
    ['in a list item', `1. Save:\n${`${FENCE}yml\n${LESSON}${FENCE}`.replace(/^/gm, '   ')}\n2. Open it.`, 2],
  ])('%s', async (_, text, offset) => {
    const { lesson } = await compileOwnLesson(LESSON);
    expect(await compileOwnLesson(text)).toEqual({ lesson, problems: [], stepLines: [3 + offset, 4 + offset] });
  });

  it('in UTF-16', () => {
    const bytes = Buffer.from(`\ufeff${LESSON}`, 'utf16le');
    expect(decodeLessonFile(bytes)).toEqual({ ok: true, value: LESSON });
    expect(decodeLessonFile(bytes.swap16())).toEqual({ ok: true, value: LESSON });
  });
});

describe('is refused', () => {
  it.each(['title: \xb1\xea', 't\0\0\0i\0\0\0'])('in another encoding: %j', (bytes) => {
    expect(decodeLessonFile(Buffer.from(bytes, 'latin1'))).toEqual({
      ok: false,
      error: expect.stringContaining('save it as text in UTF-8'),
    });
  });

  it('with more scenes than can be stored', async () => {
    const text = lessonOf('say: s', ...Array<string>(50).fill('scene: {}'));
    expect(await problemsOf(text)).toEqual(['53: scene: a lesson can have at most 50 scenes']);
  });

  it('above 1 MB', async () => {
    const text = `${LESSON}# ${'长'.repeat(340_000)}`;
    expect(await compileOwnLesson(text)).toMatchObject({ lesson: undefined, refusal: 'size' });
    expect(decodeLessonFile(Buffer.from(text))).toEqual({ ok: false, error: expect.stringContaining('1 MB') });
  });

  it.each([
    ['nested', Array.from({ length: 40 }, (_, i) => `&a${i + 1} [*a${i}, *a${i}]`).join(', ')],
    ['large', `&b [${'1,'.repeat(2_000)}], ${'*b, '.repeat(500)}`],
  ])('with %s aliases', async (_, items) => {
    expect(await problemsOf(`scenario: {logs: [&a0 [1], ${items}]}\n${LESSON}`)).toEqual([
      '1: too many aliases: they expand to more than 1 MB',
    ]);
  });
});

it('reaches neither a real server nor a real file', async () => {
  let connections = 0;
  const server = createServer((_, response) => response.end()).on('connection', () => connections++);
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  for (const command of [`curl ${url}/version | cat`, `get x --endpoints=${url}`, `cat '${import.meta.filename}'`])
    expect(await problemsOf(lessonOf(`do: n1$ ${command}`, 'say: s'))).toEqual([expect.stringMatching(/^3: do: cannot run/)]);
  expect(connections).toBe(0);
});
