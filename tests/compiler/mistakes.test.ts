/** The mistakes of a teacher who does not know YAML: each is reported at its line, with its cure. */
import { describe, expect, it } from 'vitest';
import { LessonError, readSource } from '../../src/compiler/index.ts';
import { exampleLesson } from '../../src/compiler/starts/exampleLesson.ts';
import { lessonEditor } from '../../src/i18n/en/lessonEditor.ts';

function errorOf(text: string): string {
  try {
    readSource(text, '');
  } catch (error) {
    if (error instanceof LessonError) return `${error.line}: ${error.reason}`;
    throw error;
  }
  return 'accepted';
}

const ASK = '- ask: Q\n  answers:\n    - text: A\n      isRight: true\n    - text: B';

/** The steps start on line 3. */
const STEPS: readonly (readonly [steps: string, line: number, cure: string])[] = [
  // Indentation
  ['- say: One\n  - say: Next', 4, 'move this line 2 spaces to the left'],
  ['- say: "One"\n    - say: "Next"', 4, 'move this line 4 spaces to the left'],
  ['- say: One\n  - say: Two\n  - say: Three', 4, 'move lines 4–5 by 2 spaces to the left'],
  ['- say: One\n  - say: Two\n    - say: Three', 4, '2 spaces to the left'],
  ['- do:\n    - stop n3\n    - say: Next', 5, 'move this line 4 spaces to the left'],
  [`${ASK}\n    - say: Next`, 8, 'move this line 4 spaces to the left'],
  ['- say: One\n of: n1', 4, 'move this line 1 space to the right'],
  ['- say: One\n   of: n1', 4, 'move this line 1 space to the left'],
  ['- say: One\nof: n1', 4, 'move this line 2 spaces to the right'],
  [' - say: One\n- say: Two', 3, 'move this line 1 space to the left'],
  [`${ASK}\n  why: Because`, 8, 'move this line 4 spaces to the right'],
  ['- say: A long\n  caption', 4, 'to the right'],
  ['- say: "A long\n  text"', 4, 'to the right'],
  ['- say: |\n    One\n - say: Two', 5, 'move this line 1 space to the left'],
  ['- say: One\n\tof: n1', 4, 'a tab: use spaces'],
  ['- do:\n\t- stop n1', 4, 'a tab: use spaces'],
  // Dashes and colons
  ['-say: One', 3, 'the dash needs a space after it: write “- say: One”'],
  ['- say: One\n-say: Two', 4, 'write “- say: Two”'],
  ['-say: One\n-say: Two\n-say: Three', 3, 'write “- say: One”'],
  ['- do:\n    -stop n3', 4, 'write “- stop n3”'],
  ['- do:\n    - stop n3\n    wait 1s', 5, 'write “- wait 1s”'],
  ['- say:One', 3, 'needs a space after the colon'],
  ['- scene: {members:5}', 3, 'write “- scene: {members: 5}”'],
  ['- say One', 3, 'the key needs a colon: write “- say: One”'],
  ['- say: One\nsay: Two', 4, 'write “- say: Two”'],
  ['- say: One\n  say: Two', 4, '“- '],
  ['- say: One\n- of: n1', 4, 'without a dash: write “of: n1”'],
  [`${ASK}\n    - why: Because`, 8, 'without a dash'],
  ['* say: One', 3, 'write “- say: One”'],
  ['// A note\n- say: One', 3, 'a comment starts with #'],
  ['- do: - stop n3', 3, 'a list starts on the line below its key'],
  ['- say: One of: n1', 3, 'give it a line of its own'],
  ['- Hello', 3, '“- say: …”'],
  ['–say: One', 3, 'one plain dash and a space'],
  ['- ask: Q\n  - text: A\n    isRight: true\n  - text: B', 4, 'add the line “answers:”'],
  // Quotes and brackets
  ['- say: "One\n- say: Two', 3, 'a " on this line is never closed: add "'],
  ['- say: "One\n- say: "Two"', 3, 'a " on this line is never closed: add "'],
  ["- say: 'One\n  of: n1", 3, "never closed: add '"],
  ['- say: "One”', 3, '” does not close it, " does'],
  ['- say: “Note: this”', 3, 'needs straight quotes'],
  ['- say: Note: this', 3, 'if a text has a colon, put the whole text in quotes'],
  ['- say: Look at this:', 3, 'if a text has a colon'],
  ['- say: "The "best" one"', 3, 'write \\" for "'],
  ['- say: "Quorum" means most', 3, 'the quotes must enclose the whole text'],
  ['- say: "C:\\data"', 3, '\\\\ for \\'],
  ["- say: 'It's down'", 3, 'double quotes'],
  ['- say: `put` writes', 3, 'if a text starts with `, put the whole text in quotes'],
  ['- say: One\n  draw: [log, roles\n- say: Two', 4, 'a [ on this line is never closed: add ]'],
  ['- say: {en: One, zh: 一\n- say: Two', 3, 'add }'],
  ['- say: {en: "One, zh: 一}', 3, 'add "'],
  ['- say: {en: "One" zh: "一"}', 3, 'commas between their entries'],
  ['- say: One\n  draw: [log]]', 4, 'brackets come in pairs'],
  ['- say：One', 3, 'write : instead'],
  ['- do: [stop n3，wait 1s]', 3, 'write , instead'],
  ['- say: One\n  draw: [log】', 4, '】 does not close it, ] does'],
  // Actions
  ['- do: put order 1', 3, 'write “n1$ put order 1”'],
  ['- do: etcdctl put order 1', 3, 'write “n1$ put order 1”'],
  ['- do: $ get order', 3, 'write “n1$ get order”'],
  ['- do: w = delete order', 3, 'write “w = n1$ del order”'],
  ['- do: n2 put order 1', 3, 'write “n2$ put order 1”'],
  ['- do:\n    - n2: put order 1', 4, 'write “n2$ put order 1”'],
  ['- do: kill -9 n1', 3, 'write “stop n1”'],
  ['- do: restart n1', 3, 'write “start n1”'],
  ['- do: sleep 2s', 3, 'write “wait 2s”'],
  ['- do: wait: 2s', 3, 'write “- do: wait 2s”'],
  ['- do:\n    - wait: 2s', 4, 'an action has no colon: write “wait 2s”'],
  ['- wait: 2s', 3, 'write “- do: wait 2s”'],
  ['- stop: n3', 3, 'write “- do: stop n3”'],
  ['- replace: n3 n4', 3, 'write “- do: replace n3 n4”'],
  ['- crash n3', 3, 'write “- do: crash n3”'],
  ['- put: x 1', 3, 'write “- do: n1$ put x 1”'],
  ['- n2$ put x 1', 3, 'write “- do: n2$ put x 1”'],
  ['- do: stop n3\n  wait 1s', 4, 'write “- do: wait 1s”'],
  ['- do: stop n3, wait 1s', 3, 'several actions need a list'],
  // Other words
  ['- do:\n    - n1$ put x 1\n    - wait 1 sec', 5, 'expected a time'],
  ['- do:\n    - stop n3\n    - sya: Two', 5, 'a new step (say, ask'],
  ['- say: |\n    One\n  of: lgo', 5, 'log'],
  ['- ask: Q', 3, 'needs at least two answers'],
  ['- question: Q', 3, 'did you mean ask?'],
  ['- until: leader()\n  timeout: 5s', 4, 'did you mean within?'],
  [ASK.replace('isRight', 'correct'), 6, 'did you mean isRight?'],
];

describe.each([
  ['at the end', ''],
  ['before a wrong condition', '  - do: wait 1s\n  - say: "Last"\n  - until: leeder()\nsummary: "Done"\n'],
])('a mistake %s', (_, rest) => {
  it.each(STEPS)('%j', (steps, line, cure) => {
    const error = errorOf(`title: t\nsteps:\n${steps.replace(/^(?!\t)/gm, '  ')}\n${rest}`);
    expect(Number.parseInt(error, 10), error).toBe(line);
    expect(error, error).toContain(cure);
  });
});

it.each([
  ['- say: One', '2: a step belongs in the list under “steps:”'],
  ['steps:\n  - say: One\nsummary: "Done"\n  - say: Two\n  - say: Three', '5: a step belongs in the list under “steps:”'],
  ['steps:\n  - say: a\n    - say: b\n  - do: heal\n  - say: c\n    - say: d', '4: wrong indentation'],
  ['steps:\n  - say: One\n---\n  - say: Two', '4: a file holds one lesson'],
  ['steps:\n  - say: One\n  - summary: Done', '4: this key is not a step'],
  ['scenario:\n  members:5', '3: a colon needs a space'],
  ['members: 5\nsteps: []', '2: members: belongs to the scenario'],
  ['scenario:\n  - members: 5\nsteps: []', '2: scenario: expected a mapping, such as {members: 5}'],
])('the file %j', (text, message) => {
  expect(errorOf(`title: t\n${text}`).slice(0, message.length)).toBe(message);
});

it.each([
  ['allowed: [put]', 'did you mean write?'],
  ['allowed: [write, crash]', 'did you mean stop?'],
  ['allowed: [partition]', 'did you mean cut?'],
  ['allowed: [get]', 'reading is always allowed'],
  ['allowed: write', 'each item on its own line'],
  ['hiddenActions: [partition]', 'did you mean split?'],
  ['hints:\n    - Hint: count them', 'if a text has a colon'],
])('a challenge with %j', (line, cure) => {
  expect(errorOf(`title: t\nsteps: []\nchallenge:\n  text: a\n  goal: leader()\n  ${line}`)).toContain(cure);
});

const MUTATIONS: Readonly<Record<string, (line: string) => string>> = {
  'a space more': (line) => ` ${line}`,
  'a space less': (line) => line.replace(/^ /, ''),
  'two spaces more': (line) => `  ${line}`,
  'two spaces less': (line) => line.replace(/^ {2}/, ''),
  'a tab': (line) => line.replace(/^ +/, '\t'),
  'no closing quote': (line) => line.replace(/"$/, ''),
  'no closing bracket': (line) => line.replace(/[\]}]/, ''),
  'no last bracket': (line) => line.replace(/[\]}]$/, ''),
  'no dash': (line) => line.replace('- ', '  '),
  'no space after the dash': (line) => line.replace('- ', '-'),
  'no colon': (line) => line.replace(':', ''),
  'no space after the colon': (line) => line.replace(': ', ':'),
  'a full-width colon': (line) => line.replace(': ', '：'),
};
const PARSER_WORDS = /implicit|mapping|scalar|token|sequence|collection|column|flow|block|indicator|\bchar\b|\bmap\b/i;

describe('the example lesson', { tags: 'long' }, () => {
  const lines = exampleLesson('id', 'en').split('\n');

  it('with a challenge, and any one word misspelled, is not told to change its layout', () => {
    const challenge = `${lessonEditor.snippets.challenge.yaml.replace('  why', '  allowed: [write, stop]\n  why')}\n  limit: 2m`;
    const text = `${lines.join('\n')}${challenge}`.replace(/^ *#.*/gm, '').replace(/"(.*)"/g, '"1"');
    const wrong = [...text.matchAll(/[a-z]{2,}/gi)].flatMap(({ index }) => {
      const error = errorOf(`${text.slice(0, index + 1)}q${text.slice(index + 1)}`);
      const isAtWord = error.startsWith(`${text.slice(0, index).split('\n').length}: `) && !/indentation|dash/.test(error);
      return error === 'accepted' || isAtWord ? [] : error;
    });
    expect(wrong, JSON.stringify(wrong)).toEqual([]);
  });

  it.each(Object.entries(MUTATIONS))('with %s on any line', (_, mutate) => {
    const errors = lines.flatMap((line, i) => {
      const error = mutate(line) === line || /^ *(#|$)/.test(line) ? [] : [errorOf(lines.with(i, mutate(line)).join('\n'))];
      return error.filter((each) => each !== 'accepted').map((each) => ({ line: i + 1, error: each }));
    });
    expect(errors).not.toEqual([]);
    const wrong = errors.filter(({ line, error }) => !error.startsWith(`${line}: `) || PARSER_WORDS.test(error));
    expect(wrong, JSON.stringify(wrong)).toEqual([]);
  });
});
