/** Hand-written run files: unambiguous variations are accepted, and everything else is rejected with its location. */
import { describe, expect, it } from 'vitest';
import { utf8Encode } from '../../src/base/index.ts';
import { type Problem, readRunFile, writeRunFile } from '../../src/runs/index.ts';
import { preparedState } from './lectures.ts';

const HEAD = '"format": "etcdscope run 1"';
const read = (text: string) => readRunFile(utf8Encode(text));

/** The run or the error. */
function outcome(text: string) {
  const result = read(text);
  return result.ok ? result.value.run : result.error;
}

describe('a file', () => {
  it('looks as a person would write it', () => {
    expect(writeRunFile(preparedState(3))).toBe(`{
  "format": "etcdscope run 1",
  "title": "What a majority is for",
  "scenario": { "seed": 820 },
  "journal": [
    { "at": 3, "put": ["name", "etcd"] },
    { "at": 5.633713, "put": ["color", "red"] },
    { "at": 6.71994, "put": ["name", "etcd"], "client": 2 },
    { "at": 10.832797, "put": ["stock", "5"], "client": 2 },
    { "at": 13.302675, "put": ["stock", "4"], "client": 3, "to": 2 },
    { "at": 18.395255, "stop": 4 },
    { "at": 28.887252, "cut": "1,2-3,4,5", "cause": "wall:1", "wall": [0.0335, 0, 0.5409, 1] }
  ],
  "place": { "at": 39.617299 },
  "consoles": {
    "tabs": [
      { "client": 2, "history": ["put name etcd", "put stock 5"] },
      { "client": 3, "member": 2, "history": ["put stock 4"] }
    ],
    "front": 1
  }
}
`);
  });

  it('needs only the format field', () => {
    expect(outcome(`{${HEAD}}`)).toMatchObject({ journal: [], end: 0, place: { at: 0, isPlaying: false } });
  });

  it('opens where it ends, and ends with its last act', () => {
    expect(outcome(`{${HEAD}, "journal": [{"at": 4.2, "stop": 2}]}`)).toMatchObject({
      journal: [{ at: 4_200_000, order: 0, action: { type: 'crash', member: 2 } }],
      end: 4_200_000,
      place: { at: 4_200_000 },
    });
  });

  it.each([
    ['a byte-order mark', (text: string) => `\xef\xbb\xbf${utf8Encode(text)}`],
    ['lines of Windows', (text: string) => utf8Encode(text.replaceAll('\n', '\r\n'))],
    ['UTF-16', (text: string) => `\xff\xfe${[...text].map((letter) => `${letter}\0`).join('')}`],
    ['a comma too many', (text: string) => utf8Encode(text.replace(/\}\n\]/, '},\n]'))],
  ])('may have %s', (_, change) => {
    const text = `{\n${HEAD},\n"journal": [\n{"at": 1, "start": 2}\n]}`;
    expect(readRunFile(change(text))).toEqual(read(text));
    expect(read(text).ok).toBe(true);
  });

  it.each<[string, readonly (readonly [number, number])[]]>([
    [
      '1-3 2>4',
      [
        [1, 3],
        [3, 1],
        [2, 4],
      ],
    ],
    [
      '1,2-3',
      [
        [1, 3],
        [3, 1],
        [2, 3],
        [3, 2],
      ],
    ],
    [
      '1,2,3',
      [
        [1, 2],
        [1, 3],
        [2, 1],
        [2, 3],
        [3, 1],
        [3, 2],
      ],
    ],
  ])('names the links %s', (cut, links) => {
    expect(outcome(`{${HEAD}, "journal": [{"at": 1, "cut": "${cut}"}]}`)).toMatchObject({ journal: [{ action: { links } }] });
    const read = readRunFile(utf8Encode(`{${HEAD}, "journal": [{"at": 1, "cut": "${cut}"}]}`));
    expect(read.ok && writeRunFile(read.value.run)).toContain(`"cut": "${cut}"`);
  });

  it('names what it ignores', () => {
    const text = `{${HEAD}, "mood": 1, "marks": [{"at": 1, "say": "a", "colour": 2}], "consoles": {"tabs": [{"client": 1, "x": 0}]}}`;
    expect(read(text)).toMatchObject({ ok: true, value: { ignored: ['mood', 'consoles.tabs[0].x', 'marks[0].colour'] } });
  });
});

describe('a file is refused', () => {
  it.each<[string, unknown]>([
    ['', { code: 'syntax', line: 1, column: 1, found: '' }],
    ['{"a": 1}', { code: 'foreign' }],
    ['[]', { code: 'foreign' }],
    ['{"format": "etcdscope run 6", "what": "ever"}', { code: 'newer', version: 6, known: 5 }],
    [`{\n  ${HEAD}\n  "title": "x"}`, { code: 'syntax', line: 3, column: 3, found: '"' }],
    [`{${HEAD}, "title": "x`, { code: 'syntax', line: 1, column: 42, found: '' }],
    [`{${HEAD},\n"end": 1,\n"end": 2}`, { code: 'content', path: 'end', line: 3, problem: { code: 'twice', value: 'end' } }],
  ])('%j', (text, refusal) => {
    expect(read(text)).toEqual({ ok: false, error: refusal });
  });

  it.each<[string, string, Problem]>([
    ['"scenario": { "seeds": 1 }', 'scenario.seeds', { code: 'unknown', suggestion: 'seed' }],
    ['"scenario": { "members": 10 }', 'scenario.members', { code: 'range', least: 1, most: 9 }],
    ['"scenario": { "latency": 0.001 }', 'scenario.latency', { code: 'latency' }],
    ['"scenario": { "boot": "fast" }', 'scenario.boot', { code: 'word', words: ['lean', 'etcd'] }],
    ['"scenario": { "options": { "bcryptCost": 31 } }', 'scenario.options.bcryptCost', { code: 'range', least: 4, most: 10 }],
    ['"scenario": { "snapshot": "x" }', 'scenario.snapshot', { code: 'snapshot' }],
    ['"journal": [{ "at": 2, "stop": 1 }, { "at": 1, "start": 1 }]', 'journal[1].at', { code: 'order' }],
    ['"journal": [{ "stop": 1 }]', 'journal[0].at', { code: 'missing' }],
    ['"journal": [{ "at": "4s", "stop": 1 }]', 'journal[0].at', { code: 'kind', expected: 'number' }],
    ['"journal": [{ "at": 1, "cut": "1-1" }]', 'journal[0].cut', { code: 'kind', expected: 'links' }],
    ['"journal": [{ "at": 1, "put": ["a"] }]', 'journal[0].put', { code: 'short', least: 2 }],
    ['"journal": [{ "at": 1, "stop": 2, "wall": [0, 0, 1, 1] }]', 'journal[0].wall', { code: 'unknown' }],
    ['"journal": [{ "at": 1, "get": "a" }, { "at": 1, "get": "a", "call": 1 }]', 'journal[1].call', { code: 'twice', value: 1 }],
    ['"journal": [{ "at": 90000, "stop": 2 }]', 'journal[0].at', { code: 'range', least: 0, most: 86_400 }],
    ['"marks": [{ "at": 1, "ask": "?", "answers": [{ "text": "a" }, { "text": "b" }] }]', 'marks[0].answers', { code: 'answer' }],
    ['"journal": [{ "at": 2, "stop": 1 }], "end": 1', 'end', { code: 'order' }],
  ])('%s', (field, path, problem) => {
    expect(read(`{\n${HEAD},\n${field}\n}`)).toEqual({ ok: false, error: { code: 'content', path, line: 3, problem } });
  });

  it('for a journal entry with no action or with two', () => {
    for (const act of ['{ "at": 1 }', '{ "at": 1, "stop": 1, "start": 2 }'])
      expect(outcome(`{${HEAD}, "journal": [${act}]}`)).toMatchObject({ path: 'journal[0]', problem: { code: 'act' } });
  });
});
