/** @module-tag long */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { assert, utf8Encode } from '../../../src/base/index.ts';
import { compileOwnLesson, copyLesson, exampleLesson, writeRunAsLesson } from '../../../src/compiler/index.ts';
import { convertFaults } from '../../../src/compiler/starts/faultLines.ts';
import { START_TEXTS } from '../../../src/compiler/starts/texts.ts';
import {
  FAULT_HELP,
  type FaultContext,
  faultsOfLine,
  parseFaultLine,
  presetNetwork,
  readRunFile,
  type SavedRun,
  settingsOf,
} from '../../../src/runs/index.ts';
import { type Fault, SECOND } from '../../../src/sim/index.ts';

function runOf(json: object): SavedRun {
  const read = readRunFile(utf8Encode(JSON.stringify({ format: 'etcdscope run 3', ...json })));
  assert(read.ok, JSON.stringify(read));
  return read.value.run;
}

async function play(text: string): Promise<SavedRun> {
  const { lesson, problems } = await compileOwnLesson(text);
  expect(problems).toEqual([]);
  assert(lesson?.scenes[0] !== undefined, 'it has a scene');
  return lesson.scenes[0];
}

async function convert(run: SavedRun) {
  const { text, remarks } = await writeRunAsLesson(run, 'abc', 'en');
  return { text, remarks, scene: await play(text) };
}

const recorded = (name: string) => runOf(JSON.parse(readFileSync(`${import.meta.dirname}/${name}.etcdscope.json`, 'utf8')));

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  test('the example plays, and fits 55 columns', async () => {
    const text = exampleLesson('abc', language);
    expect((await play(text)).marks.map(({ type }) => type)).toEqual(['caption', 'caption', 'question']);
    expect(text.split('\n').filter((line) => line.replace(/[^ -~]/g, '..').length > 55)).toEqual([]);
  });

  test('a copy differs from its built-in lesson only in its header and the other language', () => {
    for (const file of readdirSync('src/lessons/sources').filter((name) => name.endsWith('.yaml'))) {
      const source = readFileSync(`src/lessons/sources/${file}`, 'utf8');
      const { chapter: _chapter, title, ...original } = parse(source, (_, value) => Object(value)[language] ?? value);
      const expected = { ...original, id: 'abc', title: START_TEXTS[language].copyTitle(title) };
      expect(parse(copyLesson(source, 'abc', language))).toEqual(expected);
    }
  });
});

describe('a lesson from a run', () => {
  test('six stops that were saved on the page lose their idle time, and survive a put after any stop', async () => {
    const run = recorded('sixStops');
    const { text, remarks, scene } = await convert(run);
    expect(remarks).toEqual(['Left out: “gte pet”, which sent no request']);
    expect(scene.marks.map((mark) => mark.text)).toEqual(run.marks.map((mark) => mark.text));
    expect(scene.journal.map(({ action }) => action.type)).toEqual(run.journal.map(({ action }) => action.type));
    expect(scene.end).toBeLessThan(15 * SECOND);
    expect(text).not.toMatch(/wait (?!\d00ms|\d(\.\d)?s)/);
    expect(text.match(/(?<=expect: ).*/g)).toEqual(['leader() == n4', 'leader() == 0', 'leader() == n5', 'leader() == n3']);
    for (const { index } of text.matchAll(/\n\n {2}- /g))
      await play(`${text.slice(0, index)}\n  - do: [n1$ put extra 1, wait 250ms]${text.slice(index)}`);
    expect((await compileOwnLesson(text.replace('stop n4', 'stop n2'))).problems[0]?.message).toContain('leader() == 0');
  });

  test('a line abandoned with Ctrl+C is no command', async () => {
    const run = recorded('sixStops');
    const abandoned = { at: SECOND, typed: 'export A=1^C', exit: 0, calls: [] };
    const tabs = run.consoles.tabs.map((tab) => ({ ...tab, lines: [...tab.lines, abandoned] }));
    const { text, remarks } = await convert({ ...run, consoles: { ...run.consoles, tabs } });
    expect(text + remarks.join()).not.toContain('^C');
  });

  test('leases, Ctrl+C, scripts and a running lock keep their outcome, without any note', async () => {
    const { text, remarks } = await convert(recorded('consoles'));
    expect(remarks).toEqual([]);
    expect(text).toContain('--lease=$lease1');
    expect(text).toMatch(/timeout [\d.]+ etcdctl watch k/);
    expect(text).toContain('n1$ for i in 1 2; do');
  });

  test.each(['two-sites', 'three-zones'] as const)('the network %s is written by name', async (network) => {
    const plain = runOf({});
    const run = { ...plain, scenario: { ...plain.scenario, ...presetNetwork(network, plain.scenario.members) } };
    const { text, scene } = await convert(run);
    expect(text).toContain(`  network: ${network}\n`);
    expect(text).not.toMatch(/latency|jitter|uneven/);
    expect(settingsOf(scene.scenario).network).toBe(network);
  });

  test('impossible logs may violate an invariant', async () => {
    const scenario = { members: 3, boot: 'lean', logs: { 1: { terms: [1, 1], term: 1 } }, electionTimeouts: { 1: [99], 2: [10] } };
    expect((await convert(runOf({ scenario: { ...scenario, preVote: false } }))).remarks).toEqual([]);
  });

  test('a replacement may take the slot of a member add that etcd has refused', async () => {
    const text = `title: T
steps:
  - do: [wait 2s, n1$ member add n4 --peer-urls=http://n4:2380, wait 5s, replace n3 n4, wait 1s, start n4]
  - say: Done`;
    await play(text);
    expect((await compileOwnLesson(text.replace('n3 n4', 'n3 n2'))).problems[0]?.message).toContain('cannot replace n3');
  });

  test('an empty run plays', async () => {
    expect((await convert(runOf({}))).scene.marks).toHaveLength(1);
  });

  test('texts, keys and values stay as they are', async () => {
    const odd = '! a: "b" #c \'d\' $n1 `e` \\ &f\n- say：中文\n';
    const answers = [{ text: 'null', isRight: true, why: odd }, { text: '3.10' }];
    const run = runOf({
      title: odd,
      journal: [{ at: 3, put: ['a: #b $HOME', odd] }],
      marks: [
        { at: 4, ask: odd, answers, reveal: { at: 5 } },
        { at: 6, say: { en: odd, zh: '{' }, show: { view: 'store', member: 2 } },
      ],
      place: { at: 7 },
    });
    const { scene, remarks } = await convert(run);
    expect(remarks).toEqual([]);
    expect(scene.title).toBe(odd);
    expect(scene.journal[0]?.action).toEqual(run.journal[0]?.action);
    expect(scene.marks).toMatchObject([
      { text: odd, answers, reveal: {} },
      { text: { en: odd, zh: '{' }, show: { member: 2 } },
    ]);
  });

  test('the asterisks of a note do not become emphasis', async () => {
    const { scene, remarks } = await convert(runOf({ marks: [{ at: 3, say: '长*宽*高 `*a*`' }], place: { at: 3 } }));
    expect([remarks, scene.marks.map(({ text }) => text)]).toEqual([[], ['长\\*宽\\*高 `*a*`']]);
  });

  test('stops during a put and an election keep their state', async () => {
    const marks = [9.0153, 9.0271, 15.21, 15.33, 15.42].map((at) => ({ at, say: 'Look at n1.' }));
    const journal = [
      { at: 9.0004, put: ['a', '1'] },
      { at: 14.0123, stop: 4 },
    ];
    expect((await convert(runOf({ journal, marks, place: { at: 16 } }))).remarks).toEqual([]);
  });

  test('it lists what it leaves out', async () => {
    const { text, remarks } = await convert(
      runOf({
        journal: [
          { at: 3, dropMessage: '4>1', message: 'MsgApp', id: 1 },
          { at: 4, put: ['a', '1'] },
        ],
        marks: [
          { at: 3.5, say: 'Before' },
          { at: 5, say: 'n4 has it.' },
        ],
        place: { at: 6 },
      }),
    );
    expect(remarks).toEqual(['Left out: a fault on a single message (MsgApp 4>1)']);
    for (const remark of remarks) expect(text).toContain(`# ${remark}\n`);
  });

  test('it says where the outcome differs', async () => {
    const tabs = [{ client: 1, lines: [{ at: 4, typed: 'put a $RANDOM', until: 4.1, calls: [1] }] }];
    const marks = [3.5, 5].map((at) => ({ at, say: 'Look' }));
    const run = runOf({ journal: [{ at: 4, put: ['a', 'x'] }], consoles: { tabs }, marks, place: { at: 6 } });
    expect((await convert(run)).remarks).toEqual([START_TEXTS.en.differsAt(2)]);
  });

  test('a typed line that a lesson cannot run is written from its requests', async () => {
    const tabs = [{ client: 1, lines: [{ at: 4, typed: 'put a < upload.txt', until: 4.1, calls: [1] }] }];
    const { text, remarks } = await convert(runOf({ journal: [{ at: 4, put: ['a', '1'] }], consoles: { tabs } }));
    expect([remarks, text]).toEqual([[], expect.stringContaining('n1$ put a 1\n')]);
  });

  test.each([
    ['alone', [], ['heal']],
    ['beside other faults', [{ cut: '1-2' }, { loss: '1-5', percent: 50 }], ['rejoin n1,n2,n3,n4,n5', 'cut 1-2']],
  ])('a member that is moved across a partition %s gives one new partition', async (_, others, repairs) => {
    const journal = [
      ...others.map((fault) => ({ at: 2, ...fault })),
      { at: 3, cut: '1,2-3,4,5', cause: 'wall:1' },
      { at: 4, cut: '1,2,3-4,5', cause: 'wall:2' },
      { at: 4, heal: '1,2-3,4,5', cause: 'wall:1' },
      { at: 4, first: 2 },
    ];
    const { text, remarks } = await convert(runOf({ format: 'etcdscope run 5', journal }));
    expect(remarks).toEqual([]);
    expect(text.match(/(?<=^ {6}- )(?!wait).*/gm)?.slice(others.length + 1)).toEqual([
      ...repairs,
      'split n1,n2,n3 | n4,n5',
      'first n2',
    ]);
  });

  test('notes that were moved before their member, or between a question and its reveal, play', async () => {
    const question = { ask: 'Well?', answers: [{ text: 'A', isRight: true }, { text: 'B' }] };
    const marks = [
      { at: 3, ...question, reveal: { at: 6 } },
      { at: 4, ...question, of: 'n6', show: { view: 'store', member: 6 }, reveal: { at: 5 } },
    ];
    expect((await convert(runOf({ marks, place: { at: 7 } }))).scene.marks).toHaveLength(2);
  });

  test('every control line is written back with the same meaning', () => {
    const yes = () => true;
    const faultsOf = (text: string): readonly Fault[] => {
      const isRunning = () => /^(shutdown|first)/.test(text);
      const context: FaultContext = {
        dialect: 'lesson',
        members: [1, 2, 3, 4, 5],
        leader: 1,
        isRunning,
        isCut: yes,
        isSlowed: yes,
        hasClient: yes,
      };
      const line = parseFaultLine(text.replace('client1', '1'));
      const faults = line?.ok ? faultsOfLine(line.value, context) : undefined;
      assert(faults?.ok === true, text);
      return faults.value;
    };
    for (const [example] of FAULT_HELP) {
      const faults = ['cut all', example].flatMap(faultsOf);
      const { events } = convertFaults(
        faults.map((action, order) => ({ at: 0, order, action })),
        new Set(),
        START_TEXTS.en,
      );
      expect(events.flatMap(({ line }) => faultsOf(line))).toEqual(faults);
    }
  });
});
