// Measures a small fake build: which files count as first view, as lazy-loaded, or not at all.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { measureBundle, sum } from '../../../scripts/checks/checkSize.ts';

let dist: string;

beforeAll(() => {
  dist = mkdtempSync(join(tmpdir(), 'etcdscope-size-'));
  mkdirSync(join(dist, 'assets'));
  const files = {
    'index.html':
      '<script type="module" crossorigin src="./assets/main.js"></script><link rel="stylesheet" href="./assets/main.css"><link rel="icon" href="./icon.svg"><link rel="canonical" href="https://example.org/">',
    'icon.svg': '<svg/>',
    'unused.svg': '<svg/>',
    'assets/main.css': 'p{}',
    'assets/main.js':
      'import{a as b}from"./shared.js";import"./side.js";b();import("./panel.js");new Worker(new URL(new URL(`worker.js`,import.meta.url).href,``+import.meta.url));new URL("data.bin",import.meta.url);new URL(`letters.woff2`,import.meta.url);',
    'assets/letters.woff2': 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa',
    'assets/shared.js': 'export const a=()=>1;',
    'assets/side.js': 'export{a}from"./shared.js";',
    'assets/panel.js': 'import"./shared.js";import"./panelOnly.js";import("./main.js");',
    'assets/panelOnly.js': 'export{};',
    'assets/worker.js': 'import(`./role.js`);',
    'assets/role.js': 'export{};',
    'assets/unused.js': 'export{};',
  };
  for (const [file, text] of Object.entries(files)) writeFileSync(join(dist, file), text);
});

afterAll(() => rmSync(dist, { recursive: true }));

it('counts the eagerly loaded files and the worker entry', () => {
  expect([...measureBundle(dist).firstView.keys()]).toEqual([
    'index.html',
    'assets/main.js',
    'assets/shared.js',
    'assets/side.js',
    'assets/worker.js',
    'assets/main.css',
    'icon.svg',
  ]);
});

it('counts lazy-loaded files separately', () => {
  expect([...measureBundle(dist).lazy.keys()]).toEqual(['assets/panel.js', 'assets/panelOnly.js', 'assets/role.js']);
});

it('counts fonts separately, without gzip', () => {
  expect([...measureBundle(dist).fonts]).toEqual([['assets/letters.woff2', 50]]);
});

it('measures gzipped bytes', () => {
  expect(measureBundle(dist).firstView.get('icon.svg')).toBe(gzipSync('<svg/>', { level: 9 }).length);
  expect(sum(new Map([['a', 1], ['b', 2]]))).toBe(3); // biome-ignore format: a table
});

it('fails if a referenced file is missing', () => {
  writeFileSync(join(dist, 'assets/side.js'), 'import"./gone.js";');
  expect(() => measureBundle(dist)).toThrow('gone.js');
});
