/**
 * Checks the size of the first view (index.html, its scripts and styles, and the worker entry) and of the fonts against their
 * budgets. Prints each file and the totals in kB (1,000 bytes, gzip -9).
 *
 *     tsx scripts/checks/checkSize.ts
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { parse, type Reference, referenceOf, walk } from './syntaxTree.ts';

/** Bytes, gzipped. */
export const FIRST_VIEW_BUDGET = 300_000;

/** Bytes on disk: WOFF2 is already compressed. */
export const FONT_BUDGET = 100_000;

export interface BundleSize {
  /** Gzipped bytes of each file of the first view, in discovery order. */
  readonly firstView: ReadonlyMap<string, number>;
  /** The same for lazy-loaded files. */
  readonly lazy: ReadonlyMap<string, number>;
  /** Bytes of each font that the scripts reference. */
  readonly fonts: ReadonlyMap<string, number>;
}

/** Measures the build in `folder`. Throws if a referenced file is missing. */
export function measureBundle(folder: string): BundleSize {
  const firstView = new Map<string, number>();
  const lazyFiles = new Map<string, number>();
  const fonts = new Map<string, number>();
  const lazyQueue: string[] = [];
  const add = (file: string, into: Map<string, number>): void => {
    if (firstView.has(file) || lazyFiles.has(file)) return;
    const content = readFileSync(join(folder, file));
    into.set(file, gzipSync(content, { level: 9 }).length);
    for (const { kind, specifier } of referencesOf(file, content.toString())) {
      const target = posix.join(posix.dirname(file), specifier);
      if (target.endsWith('.woff2')) fonts.set(target, statSync(join(folder, target)).size);
      else if (kind === 'dynamic') lazyQueue.push(target);
      else if (kind === 'static' || /\.m?js$/.test(target)) add(target, into);
    }
  };
  add('index.html', firstView);
  for (let file = lazyQueue.shift(); file !== undefined; file = lazyQueue.shift()) add(file, lazyFiles);
  return { firstView, lazy: lazyFiles, fonts };
}

/** Total size in bytes. */
export function sum(sizes: ReadonlyMap<string, number>): number {
  return [...sizes.values()].reduce((total, bytes) => total + bytes, 0);
}

function referencesOf(file: string, text: string): Reference[] {
  if (file.endsWith('.html')) {
    // The touch icon and the manifest are fetched only when the page is installed.
    const tags = text.matchAll(/<(?:script|link)\b(?![^>]*rel="(?:apple-touch-icon|manifest)")[^>]*?\s(?:src|href)="([^"]+)"/g);
    // Absolute URLs, such as the canonical link, are not fetched.
    const files = [...tags].map((tag) => String(tag[1])).filter((file) => !/^\w+:/.test(file));
    return files.map((specifier) => ({ kind: 'static', specifier }));
  }
  if (!/\.m?js$/.test(file)) return [];
  const found: Reference[] = [];
  walk(parse(file, text).program, (node) => {
    const reference = referenceOf(node);
    if (reference !== undefined) found.push(reference);
  });
  return found;
}

function main(): void {
  if (!existsSync('dist/index.html')) throw new Error('There is no dist/index.html: run `npm run build` first.');
  const { firstView, lazy, fonts } = measureBundle('dist');
  for (const [file, bytes] of firstView) console.log(`${kB(bytes).padStart(8)} kB  ${file}`);
  const total = sum(firstView);
  console.log(`${kB(total).padStart(8)} kB  first view, of ${kB(FIRST_VIEW_BUDGET)} kB; ${kB(sum(lazy))} kB more on demand`);
  console.log(`${kB(sum(fonts)).padStart(8)} kB  fonts, of ${kB(FONT_BUDGET)} kB: ${[...fonts.keys()].join(', ')}`);
  if (total > FIRST_VIEW_BUDGET || sum(fonts) > FONT_BUDGET) process.exitCode = 1;
}

function kB(bytes: number): string {
  return (bytes / 1000).toFixed(1);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) main();
