// postcss-modules parses a file named by `composes … from` once more for each use. That copies its rules, and Vite warns about the
// declarations without a source that it adds. Shared classes are global instead, or combined in the component.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('no style sheet composes a class from another file', { tags: 'long' }, () => {
  const stylesheets = readdirSync('src/ui', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  expect(stylesheets).not.toEqual([]);
  expect(stylesheets.filter((file) => /composes:[^;]* from ["']/.test(readFileSync(`src/ui/${file}`, 'utf8')))).toEqual([]);
});
