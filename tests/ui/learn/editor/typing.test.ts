// @vitest-environment happy-dom
/** The editor's indentation and completions, typed key by key. */
import { readdirSync, readFileSync } from 'node:fs';
import { insertNewlineAndIndent } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { exampleLesson } from '../../../../src/compiler/index.ts';
import { columnOf, suggestionsAt } from '../../../../src/ui/learn/editor/tools/outline.ts';
import { TYPING } from '../../../../src/ui/learn/editor/tools/typing.ts';

/** @param start has the cursor at `^`, or at its end */
function type(keys: string, start = ''): string {
  const doc = start.replace('^', '');
  let state = EditorState.create({ doc, selection: { anchor: `${start}^`.indexOf('^') }, extensions: TYPING });
  for (const key of keys) {
    if (key === '\n') insertNewlineAndIndent({ state, dispatch: (transaction) => (state = transaction.state) });
    else state = state.update(state.replaceSelection(key), { userEvent: 'input.type' }).state;
  }
  return state.doc.toString();
}

const LESSON = `title: T
scenario:
  members: 5
steps:
  - until: leader()
    within: 5s
  - say: One
  - say:
      en: Two
      zh: 二
    of: log
  - do:
      - stop n3
      - w = n1$ put x 1
  - ask: "Well: yes?"
    answers:
      - text: Yes
        isRight: true
      - text: No
        why: Because
    draw: [+log]
  - do: |
      n1$ put y 1
      wait 1s
  - expect: ok(w)
  - reveal:
  - say: Three
challenge:
  text: Try
  steps:
    - until: leader()
  goal: did(stop) > 0
  hints:
    - First
    - Second
  missed:
    - when: did(cut) > 0
      text: No
  why: So
summary: End`;

test.each([
  ['without any indentation', LESSON.replace(/^ +/gm, '')],
  ['the example', exampleLesson('x', 'en').replace(/^ *(#.*)?\n|^ +/gm, '')],
])('Enter and each key put a line at its depth: %s', (name, keys) => {
  const expected = name === 'the example' ? exampleLesson('x', 'en').replace(/^ *(#.*)?\n/gm, '') : LESSON;
  expect(type(keys).trimEnd()).toBe(expected.trimEnd());
});

test.each([
  ['steps:\n- say: One', '\n- say: Two\nof: log', 'steps:\n- say: One\n- say: Two\n  of: log'],
  ['steps:\n  - do: heal', '\n', 'steps:\n  - do: heal\n  '],
  ['steps:\n  - say: One', '\n\n    - say: Two', 'steps:\n  - say: One\n\n  - say: Two'],
  ['steps:\n  - say: One\n', '- say: Two', 'steps:\n  - say: One\n  - say: Two'],
  ['steps:\n  - do:\n    ', '- heal\n- heal', 'steps:\n  - do:\n    - heal\n    - heal'],
  ['steps:\n  - say: One^ two', '\n', 'steps:\n  - say: One\n      two'],
  ['steps:\n  ^- say: One', '\n', 'steps:\n  \n  - say: One'],
  ['steps:\n  - say: |', '\nid: text\n- item', 'steps:\n  - say: |\n      id: text\n      - item'],
])('in %j, the keys %j', (start, keys, expected) => expect(type(keys, start)).toBe(expected));

test('no line of a built-in lesson would move', () => {
  const files = readdirSync('src/lessons/sources').filter((name) => name.endsWith('.yaml'));
  expect(files.length).toBeGreaterThan(20);
  const moved = files.flatMap((name) =>
    readFileSync(`src/lessons/sources/${name}`, 'utf8')
      .split('\n')
      .filter((line, at, lines) => /^ *(- |\w+:)/.test(line) && columnOf(lines.slice(0, at), line) !== line.search(/\S/)),
  );
  expect(moved).toEqual([]);
});

test.each([
  ['s', ['summary: ', 'scenario: ', 'steps: ']],
  ['steps:\n  - say: One\n    d', ['draw: ', '- do: ']],
  ['steps:\n  - say: One\n  - a', ['ask: ']],
  ['steps:\n  - say: One\n  - say', ['say: ']],
  ['steps:\n  - say: One\n    draw: [log, +hea', ['heartbeats', 'headline']],
  ['steps:\n  - say: One\n    show: in', ['inspector', 'invariants']],
  ['steps:\n  - ask: One\n    answers:\n      - text: Yes\n        is', ['isRight: ']],
  ['steps:\n  - do: is', ['isolate']],
  ['steps:\n  - do:\n      - wa', ['wait']],
  ['steps:\n  - do: [heal, n', ['n1$']],
  ['scenario: {members: 5, pre', ['preVote: ']],
  ['challenge:\n  allowed: [wr', ['write']],
  // Enter would accept a completion, so there is none after a whole word or in a text.
  ['steps:\n  - do: heal', []],
  ['steps:\n  - say: One\n    of: log', []],
  ['steps:\n  - say: s', []],
  ['steps:\n  - do: n1$ put x st', []],
  ['steps:\n  - say: |\n      s', []],
])('%j completes to %j', (text, expected) => {
  const lines = text.split('\n');
  const { options } = suggestionsAt(lines.slice(0, -1), lines.at(-1) ?? '');
  expect(options.map(({ apply }) => apply).sort()).toEqual(expected.toSorted());
});
