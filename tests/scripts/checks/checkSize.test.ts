// Measures a small fake build: which files a visit transfers, and their sizes.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { measureVisit, sum, type Visit } from '../../../scripts/checks/checkSize.ts';

let dist: string;

beforeAll(() => {
  dist = mkdtempSync(join(tmpdir(), 'etcdscope-size-'));
  mkdirSync(join(dist, 'assets'));
  const files = {
    'index.html':
      '<script type="module" crossorigin src="./assets/main.js"></script><link rel="icon" href="./icon.svg"><link rel="canonical" href="https://example.org/">',
    'icon.svg': '<svg/>',
    'assets/main.js':
      'import"./side.js";import("./panel-1234-678.js");new Worker(new URL(new URL(`worker.js`,import.meta.url).href,``+import.meta.url));new URL("data.bin",import.meta.url);new URL(`letters.woff2`,import.meta.url);',
    'assets/letters.woff2': 'a'.repeat(50),
    'assets/shared.js': 'export const a=()=>1;',
    'assets/side.js': 'export{a}from"./shared.js";',
    'assets/side.js.gz': 'abc',
    'assets/panel-1234-678.js': 'import"./shared.js";import"./panelOnly.js";',
    'assets/panel-abcdefgh.css': 'p{}',
    'assets/panelOnly.js': 'export{};',
    'assets/worker.js': 'import(`./role.js`);',
    'assets/broken-12345678.js': 'import"./gone.js";',
  };
  for (const [file, text] of Object.entries(files)) writeFileSync(join(dist, file), text);
});

afterAll(() => rmSync(dist, { recursive: true }));

const EAGER = ['index.html', 'assets/main.js', 'assets/side.js', 'assets/shared.js', 'assets/worker.js', 'icon.svg'];
const filesOf = (visit: Visit) => [...measureVisit(dist, visit).keys()];

it('counts the eagerly loaded files and the worker entry', () => {
  expect(filesOf({ chunks: [] })).toEqual(EAGER);
});

it('counts a named chunk with its styles and imports', () => {
  const added = ['assets/panel-1234-678.js', 'assets/panel-abcdefgh.css', 'assets/panelOnly.js'];
  expect(filesOf({ chunks: ['panel'] })).toEqual([...EAGER, ...added]);
});

it('counts the fonts of a visit that loads them', () => {
  expect(sum(measureVisit(dist, { chunks: [], hasFonts: true })) - sum(measureVisit(dist, { chunks: [] }))).toBe(50);
});

it('measures the gzipped copy if there is one', () => {
  expect(Object.fromEntries(measureVisit(dist, { chunks: [] }))).toMatchObject({ 'assets/side.js': 3, 'icon.svg': 6 });
});

it('fails if a chunk or an imported file is missing', () => {
  expect(() => filesOf({ chunks: ['renamed'] })).toThrow('renamed');
  expect(() => filesOf({ chunks: ['broken'] })).toThrow('gone.js');
});
