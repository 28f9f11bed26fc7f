/**
 * Checks the bytes and requests of a first visit against their budgets, as `etcdscope` sends them over plain http (gzip). Prints
 * each file and the totals in kB (1,000 bytes). `scripts/bench/pageLoad.ts` measures the same in a browser.
 *
 *     tsx scripts/checks/checkSize.ts
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse, type Reference, referenceOf, walk } from './syntaxTree.ts';

export interface Visit {
  /** The names of the chunks that it imports dynamically (`scripts/build/chunkTable.ts`). */
  readonly chunks: readonly string[];
  /** Every visit loads the fonts, but nothing waits for them, so only one budget counts them. */
  readonly hasFonts?: boolean;
}

interface Budget extends Visit {
  readonly maxSize: number;
  readonly maxRequests: number;
}

/** The chunks that load without any action of the user. Chinese is the larger language. */
const FIRST_VIEW = ['zh', 'bus', 'autosave', 'console', 'popups', 'historian', 'member'];

/** Alarms for accidental growth. CONTRIBUTING.md says when to raise one. */
export const BUDGETS = {
  'the cluster runs': { chunks: ['zh', 'bus'], maxSize: 805_000, maxRequests: 13 },
  'a lesson opens': { chunks: ['zh', 'bus', 'lessons', 'L05'], maxSize: 895_000, maxRequests: 18 },
  'the first view': { chunks: FIRST_VIEW, maxSize: 1_260_000, maxRequests: 23 },
  'the first view with fonts': { chunks: FIRST_VIEW, hasFonts: true, maxSize: 1_360_000, maxRequests: 26 },
  'a lesson plays': { chunks: [...FIRST_VIEW, 'lessons', 'L05'], maxSize: 1_355_000, maxRequests: 27 },
  'a pipe': { chunks: [...FIRST_VIEW, 'lazyEntry'], maxSize: 1_640_000, maxRequests: 25 },
} satisfies Record<string, Budget>;

/** The bytes sent for each file of a visit, in discovery order. Throws if a file or a chunk is missing. */
export function measureVisit(folder: string, { chunks, hasFonts = false }: Visit): ReadonlyMap<string, number> {
  const assets = readdirSync(join(folder, 'assets')).map((file) => `assets/${file}`);
  const withoutHash = (file: string) => file.replace(/-[\w-]{8}\./, '.');
  const named = (name: string) => assets.filter((file) => withoutHash(file) === name);
  const sizes = new Map<string, number>();
  const add = (file: string): void => {
    if (sizes.has(file)) return;
    const path = join(folder, file);
    sizes.set(file, statSync(existsSync(`${path}.gz`) ? `${path}.gz` : path).size);
    // A chunk's styles have its name.
    for (const styles of named(withoutHash(file).replace(/\.js$/, '.css'))) add(styles);
    for (const { kind, specifier } of referencesOf(path)) {
      const isLoaded = kind === 'url' ? specifier.endsWith('.js') || (hasFonts && specifier.endsWith('.woff2')) : kind === 'static';
      if (isLoaded) add(posix.join(posix.dirname(file), specifier));
    }
  };
  add('index.html');
  for (const name of chunks) {
    const [file, ...others] = named(`assets/${name}.js`);
    if (file === undefined || others.length > 0) throw new Error(`the build must have one chunk named ${name}`);
    add(file);
  }
  return sizes;
}

/** Total size in bytes. */
export function sum(sizes: ReadonlyMap<string, number>): number {
  return [...sizes.values()].reduce((total, bytes) => total + bytes, 0);
}

/** By path. Parsing takes most of the time, and the visits share their files. */
const parsed = new Map<string, readonly Reference[]>();

function referencesOf(path: string): readonly Reference[] {
  const references = parsed.get(path) ?? parseReferences(path, readFileSync(path, 'utf8'));
  parsed.set(path, references);
  return references;
}

function parseReferences(file: string, text: string): Reference[] {
  if (file.endsWith('.html')) {
    // The touch icon and the manifest are fetched only when the page is installed, and the single file on request.
    const tags = text.matchAll(
      /<(?:script|link)\b(?![^>]*rel="(?:apple-touch-icon|manifest|alternate)")[^>]*?\s(?:src|href)="([^"]+)"/g,
    );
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
  const printed = new Set<string>();
  for (const [name, budget] of Object.entries(BUDGETS)) {
    const sizes = measureVisit('dist', budget);
    for (const [file, bytes] of sizes) {
      if (!printed.has(file)) console.log(`${kB(bytes).padStart(8)} kB    ${file}`);
      printed.add(file);
    }
    const limits = `of ${kB(budget.maxSize)} kB; ${sizes.size} requests, of ${budget.maxRequests}`;
    console.log(`${kB(sum(sizes)).padStart(8)} kB  ${name}, ${limits}`);
    if (sum(sizes) > budget.maxSize || sizes.size > budget.maxRequests) process.exitCode = 1;
  }
}

function kB(bytes: number): string {
  return (bytes / 1000).toFixed(1);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) main();
