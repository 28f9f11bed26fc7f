import { expect, test } from 'vitest';
import { findSeveralTags, findWideComments, readabilityError } from '../../../scripts/checks/readability.ts';
import { parse, walk } from '../../../scripts/checks/syntaxTree.ts';

function errorsIn(text: string): readonly string[] {
  const errors: string[] = [];
  walk(parse('a.ts', text).program, (node) => {
    const error = readabilityError(node);
    if (error !== undefined) errors.push(error);
  });
  return errors;
}

test.each([
  ['const [a, b] = [1, 2];', 'array literal'],
  ['let [a, b] = [1, 2] as const;', 'array literal'],
  ['a ? 1 : b ? 2 : c ? 3 : 4;', 'ternaries'],
  ['a ? (b ? 1 : 2) : c ? 3 : 4;', 'ternaries'],
  ['((a ? b : c) ? 1 : d ? 2 : 3);', 'ternaries'],
])('rejects %s', (text, reason) => {
  expect(errorsIn(text)).toEqual([expect.stringContaining(reason)]);
});

test.each([
  'const [a, b] = [...set];',
  'const [a, b] = match ?? [];',
  '[a, b] = [b, a];',
  'for (const [a, b] of [[1, 2]]) use(a, b);',
  'a < b ? -1 : a > b ? 1 : 0;',
])('allows %s', (text) => {
  expect(errorsIn(text)).toEqual([]);
});

const widen = (start: string, width = 133) => start.padEnd(width, 'x');

test.each([
  ['a comment at the limit', 'a.ts', widen('// ', 132), []],
  ['a comment past the limit', 'a.ts', widen('// '), [1]],
  ['a trailing comment after Chinese text', 'a.ts', `'${'节点'.repeat(50)}';\n${widen('run(); // ')}`, [2]],
  ['a line of a block', 'a.ts', `/**\n * Short.\n${widen(' * ')}\n */`, [3]],
  ['a comment in JSX', 'a.tsx', `<p>\n${widen('{/* ')} */}\n</p>`, [2]],
  ['a comment in a style sheet', 'a.css', `${widen('/* ')} */`, [1]],
  ['a suppression', 'a.ts', widen('// biome-ignore lint/style: '), []],
  ['slashes in a string', 'a.ts', `// Short.\n${widen("' // ")}';`, []],
])('measures %s', (_name, file, text, lines) => {
  expect(findWideComments(file, text).map(({ line }) => line)).toEqual(lines);
});

test.each([
  ['/** @param a first @param b second */', [1]],
  ['/**\n * Adds. @param a first @returns the sum\n */', [2]],
  ['/**\n * @param a first\n * @param b second\n */', []],
  ['/** @param a like {@link b} */', []],
])('finds the lines with several tags in %j', (text, lines) => {
  expect(findSeveralTags('a.ts', text).map(({ line }) => line)).toEqual(lines);
});
