// The supported browser and Node versions in package.json match the docs and the unsupported-browser notice, whose script must
// itself run in old browsers.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import project from '../../../package.json' with { type: 'json' };

const { browserslist, engines } = project;
const read = (file: string) => readFileSync(file, 'utf8');
const NAMES = { chrome: 'Chrome', edge: 'Edge', firefox: 'Firefox', safari: 'Safari' } as const;

test('the hosting page and the unsupported-browser notice name the versions in package.json', () => {
  for (const [name, shown] of Object.entries(NAMES)) {
    const version = browserslist.find((browser) => browser.startsWith(`${name} >= `))?.slice(name.length + 4);
    expect(version).toMatch(/^\d/);
    expect(read('docs/hosting.md')).toContain(`${shown} ${version}`);
    expect(read('public/begin.js').split(`${shown} ${version}`)).toHaveLength(3); // English and 中文
  }
  expect(browserslist).toContain(
    `ios_saf ${browserslist.find((browser) => browser.startsWith('safari'))?.slice('safari '.length)}`,
  );
});

test('the README names the Node version in package.json', () => {
  expect(read('README.md')).toContain(`Node ${engines.node.replace('>=', '')} or newer`);
});

test('the script of the unsupported-browser notice uses only ES5 syntax', () => {
  const code = read('public/begin.js')
    .replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
    .replaceAll(/'[^']*'/g, "''");
  expect(code).not.toMatch(/=>|\b(?:let|const|class|async|of)\b|`|\?\.|\?\?|\.\.\.|,\s*[)\]}]/);
});

// The build does not rewrite these, and a browser drops a declaration that it cannot parse.
test.each([
  ['alternative text in `content` outside @supports (Firefox 128, Safari 17.4)', /(?<!@supports .*\{\s*)\scontent: [^;]* \/ "/],
  ['a style or colour in the `text-decoration` shorthand (Safari 26.2)', /text-decoration: [^;]+ [^;]+;/],
  [
    '`scrollbar-width: none` without ::-webkit-scrollbar (Chrome 121, Safari 18.2)',
    /scrollbar-width: none;(?![^}]*::-webkit-scrollbar)/,
  ],
])('no stylesheet has %s', (_name, pattern) => {
  const sheets = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  expect(sheets).not.toEqual([]);
  expect(sheets.filter((file) => pattern.test(read(`src/${file}`)))).toEqual([]);
});
