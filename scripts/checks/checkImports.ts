/**
 * Enforces the architecture (scripts/checks/layers.ts, ARCHITECTURE.md): imports point down and go through a layer's index, files
 * and folders form no cycles, deterministic layers use nothing nondeterministic, exports are named, exported types have distinct
 * names, long files give a reason, cited paths exist, trace columns are read through accessors, only `ui/persistence` accesses
 * browser storage, only `ui/session` replaces the run, only layouts measure the window (scripts/checks/ownBox.ts), and no style
 * sheet uses `:has()`. It also applies scripts/checks/readability.ts and scripts/checks/sharedControls.ts. Prints each violation as
 * `file:line reason`, then a count.      npm run tidy
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { checkCitations } from './citedPaths.ts';
import { findCycles } from './cycles.ts';
import { importEdgeOf } from './importGraph.ts';
import { LAYERS, type Layer } from './layers.ts';
import { memberNameError } from './memberNames.ts';
import { checkOwnBox } from './ownBox.ts';
import { findSeveralTags, findWideComments, readabilityError } from './readability.ts';
import { findRestyledControls, sharedControlError } from './sharedControls.ts';
import { isNode, type Node, parse, textOf, walk } from './syntaxTree.ts';
import { findSharedTypeNames } from './typeNames.ts';
import { uiImportError } from './uiFolders.ts';
import type { Import, Source, Violation } from './violation.ts';

/** Checks `<root>/src`. Returns the number of files and their violations, sorted by file and line. */
export function checkTree(root: string): { readonly files: number; readonly violations: readonly Violation[] } {
  const files = listFiles(join(root, 'src'), /\.(tsx?|css)$/).map((path) => relative(root, path).split(sep).join('/'));
  const texts = new Map(files.map((file) => [file, readFileSync(join(root, file), 'utf8')]));
  const sources = [...texts].flatMap(([file, text]) => (file.endsWith('.css') ? [] : readSource(file, text)));
  const violations = [
    ...missingReadmes(root),
    ...sources.flatMap((source) => checkSource(root, source)),
    ...findCycles(sources),
    ...findSharedTypeNames(sources),
    ...checkCitations(root),
    ...[...texts].flatMap(([file, text]) => (file.endsWith('.css') ? findHasSelectors(file, text) : [])),
    ...[...texts].flatMap(([file, text]) => checkLength(file, text)),
    ...[...texts].flatMap(([file, text]) => findWideComments(file, text)),
    ...[...texts].flatMap(([file, text]) => findSeveralTags(file, text)),
    ...[...texts].flatMap(([file, text]) => (file.endsWith('.css') ? findRestyledControls(file, text) : [])),
    ...checkOwnBox(texts),
  ];
  violations.sort((a, b) => (a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1));
  return { files: sources.length, violations };
}

/** A longer file must justify its length in its header comment, with the words `400 lines`. */
const MAX_LINES = 400;

const DETERMINISTIC_MATH = new Set([
  'abs',
  'ceil',
  'clz32',
  'floor',
  'fround',
  'imul',
  'max',
  'min',
  'round',
  'sign',
  'sqrt',
  'trunc',
]);

const NONDETERMINISTIC_GLOBALS = new Map([
  ['Date', 'reads the clock'],
  ['performance', 'reads the clock'],
  ['setTimeout', 'is a timer'],
  ['setInterval', 'is a timer'],
  ['setImmediate', 'is a timer'],
  ['queueMicrotask', 'depends on the event loop'],
  ['Promise', 'depends on the event loop'],
  ['Atomics', 'depends on other threads'],
  ['WeakRef', 'depends on the garbage collector'],
  ['FinalizationRegistry', 'depends on the garbage collector'],
  ['Intl', 'depends on the locale'],
  ['crypto', 'is random'],
  ['eval', 'hides code from this check'],
  ['globalThis', 'hides names from this check'],
]);

const NONDETERMINISTIC_METHODS = new Map([
  ['localeCompare', 'depends on the locale'],
  ['toLocaleString', 'depends on the locale'],
  ['toLocaleLowerCase', 'depends on the locale'],
  ['toLocaleUpperCase', 'depends on the locale'],
]);

/** The browser's storage APIs and the setter of the current run, and the only file that may use each. */
const OWNERS = new Map([
  ['setRuns', 'src/ui/session/replaceRun.ts'],
  ['localStorage', 'src/ui/persistence/storage.ts'],
  ['sessionStorage', 'src/ui/persistence/storage.ts'],
  ['indexedDB', 'src/ui/persistence/openDatabase.ts'],
  ['openDB', 'src/ui/persistence/openDatabase.ts'],
]);

function listFiles(folder: string, name: RegExp): string[] {
  const found: string[] = [];
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) found.push(...listFiles(path, name));
    else if (name.test(entry.name)) found.push(path);
  }
  return found.sort();
}

function readSource(file: string, text: string): Source {
  const { program, errors } = parse(file, text);
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length;
  const imports: Import[] = [];
  const misuses: Violation[] = errors.map(({ at, message }) => ({ file, line: lineAt(at), why: `does not parse: ${message}` }));
  const deterministic = layerOf(file)?.deterministic ?? false;
  walk(program, (node, parent, field) => {
    const edge = importEdgeOf(file, node);
    if (edge !== undefined) imports.push({ ...edge, line: lineAt(node.start) });
    const why =
      defaultExportError(node) ??
      readabilityError(node) ??
      memberNameError(node, file, text) ??
      sharedControlError(node, file) ??
      rawColumnOf(node, parent, field, file) ??
      (deterministic ? nondeterminismOf(node, parent, field) : ownedNameError(node, parent, field, file));
    if (why !== undefined) misuses.push({ file, line: lineAt(node.start), why });
  });
  const exportedTypes = [...text.matchAll(/^export (?:type|interface) (\w+)/gm)].map(({ 1: name = '', index }) => ({
    name,
    line: lineAt(index),
  }));
  return { file, imports, exportedTypes, misuses };
}

/** With `:has()`, the browser restyles large parts of the page after every change of the DOM. */
function findHasSelectors(file: string, text: string): Violation[] {
  const why = 'uses :has(): set an attribute from the state';
  return text.split('\n').flatMap((line, i) => (line.includes(':has(') ? [{ file, line: i + 1, why }] : []));
}

function checkLength(file: string, text: string): Violation[] {
  const header = /^(?:\/\*[\s\S]*?\*\/|(?:\/\/.*\n)+)/.exec(text)?.[0] ?? '';
  const isExempt = header.replace(/\s*\n\s*\*?\s*/g, ' ').includes('400 lines') || /^src\/ui\/pages\/live\/.*\.css$/.test(file);
  if (isExempt || text.trimEnd().split('\n').length <= MAX_LINES) return [];
  return [{ file, line: MAX_LINES + 1, why: 'is over 400 lines long, and its header does not say why' }];
}

function defaultExportError(node: Node): string | undefined {
  const isNamedDefault = node.type === 'ExportSpecifier' && isNode(node.exported) && node.exported.name === 'default';
  return isNamedDefault || node.type === 'ExportDefaultDeclaration' ? 'has a default export: use named exports' : undefined;
}

function ownedNameError(node: Node, parent: Node | undefined, field: string, file: string): string | undefined {
  const owner = node.type === 'Identifier' ? OWNERS.get(String(node.name)) : undefined;
  const isDeclaration = field === 'key' && parent?.shorthand !== true && file === 'src/ui/core/stores/runs.ts';
  return owner === undefined || owner === file || isDeclaration ? undefined : `uses ${node.name}: go through ${owner}`;
}

/**
 * Finds `row.p` and `{ p } = row`. The check knows no types, so no other object may have a property `p`, `q` or `r` that is read.
 */
function rawColumnOf(node: Node, parent: Node | undefined, field: string, file: string): string | undefined {
  const isRead = node.type === 'MemberExpression' || (parent?.type === 'ObjectPattern' && field === 'properties');
  const key = isRead && node.computed !== true ? (node.property ?? node.key) : undefined;
  if (!isNode(key) || !/^[pqr]$/.test(String(key.name)) || /^src\/sim\/run\/(trace|rowFields)\.ts$/.test(file)) return undefined;
  return `reads the trace column ${key.name}: use an accessor of src/sim/run/rowFields.ts`;
}

/** Why a syntax node is forbidden in a deterministic layer; undefined if it is allowed. */
function nondeterminismOf(node: Node, parent: Node | undefined, field: string): string | undefined {
  if (node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await === true))
    return 'awaits: the event loop decides what comes next';
  if (node.async === true) return 'is async: the event loop decides what comes next';
  if (node.type === 'MemberExpression' && isNode(node.object) && isNode(node.property)) {
    const property = node.computed === true ? textOf(node.property) : String(node.property.name);
    if (node.object.type === 'Identifier' && node.object.name === 'Math') {
      if (property === undefined || !(DETERMINISTIC_MATH.has(property) || /^[A-Z]/.test(property))) {
        return `Math.${property ?? '[…]'}: ${property === 'random' ? 'is random' : 'may differ between machines'}`;
      }
    }
    const reason = property === undefined ? undefined : NONDETERMINISTIC_METHODS.get(property);
    return reason && `${property} ${reason}`;
  }
  if (node.type === 'BinaryExpression' && node.operator === '**' && !(isInteger(node.left) && isInteger(node.right))) {
    return '** may differ between machines, as Math.pow does';
  }
  if (node.type !== 'Identifier' || isPropertyName(parent, field)) return undefined;
  const reason = NONDETERMINISTIC_GLOBALS.get(String(node.name));
  return reason && `${String(node.name)} ${reason}`;
}

function isInteger(value: unknown): boolean {
  return isNode(value) && value.type === 'Literal' && (typeof value.value === 'bigint' || Number.isInteger(value.value));
}

/** Whether an identifier is only a property name, not a global: `message.Date`, `{ performance: 1 }`. */
function isPropertyName(parent: Node | undefined, field: string): boolean {
  if (parent === undefined || parent.computed === true) return false;
  return (
    (parent.type === 'MemberExpression' && field === 'property') ||
    (parent.type === 'TSQualifiedName' && field === 'right') ||
    (field === 'key' && parent.shorthand !== true)
  );
}

function layerOf(file: string): Layer | undefined {
  return LAYERS.find((layer) => file.startsWith(`src/${layer.folder}/`));
}

function missingReadmes(root: string): Violation[] {
  return LAYERS.filter(
    ({ folder }) => existsSync(join(root, 'src', folder)) && !existsSync(join(root, 'src', folder, 'README.md')),
  ).map(({ folder }) => ({
    file: `src/${folder}`,
    line: 1,
    why: 'has no README.md with its purpose, its import limits and where to start',
  }));
}

function checkSource(root: string, source: Source): Violation[] {
  const layer = layerOf(source.file);
  if (layer === undefined) return [{ file: source.file, line: 1, why: 'is in no layer of scripts/checks/layers.ts' }];
  const violations = [...source.misuses];
  for (const { specifier, target, line } of source.imports) {
    const why =
      target !== undefined ? fileImportError(root, source.file, layer, specifier, target) : packageImportError(layer, specifier);
    if (why !== undefined) violations.push({ file: source.file, line, why });
  }
  return violations;
}

function packageImportError(layer: Layer, specifier: string): string | undefined {
  const isAllowed = layer.packages.some((name) =>
    name.endsWith(':') ? specifier.startsWith(name) : specifier === name || specifier.startsWith(`${name}/`),
  );
  return isAllowed ? undefined : `${layer.folder} must not import ${specifier}`;
}

function fileImportError(root: string, from: string, layer: Layer, specifier: string, target: string): string | undefined {
  if (!existsSync(join(root, target))) return `imports ${specifier}, which does not exist (include the file extension)`;
  if (layer.packages.includes(target)) return undefined;
  const other = layerOf(target);
  if (other === undefined) return `imports ${specifier}, which is outside all layers`;
  if (other === layer) return layer.folder === 'ui' ? uiImportError(from, target) : undefined;
  const module = target.slice(`src/${other.folder}/`.length).replace(/\.tsx?$/, '');
  const rule = layer.mayImport.find((entry) => entry.split(':')[0] === other.folder);
  if (rule === undefined) return `${layer.folder} must not import ${other.folder}${rankHint(layer, other)}`;
  const allowedModules = rule.split(':')[1]?.split(',') ?? [];
  if (module === 'index' || allowedModules.includes(module)) return undefined;
  if (allowedModules.length > 0) return `from ${other.folder}, ${layer.folder} may import only ${allowedModules.join(', ')}`;
  return `imports an internal module of ${other.folder}: import its index.ts`;
}

function rankHint(layer: Layer, other: Layer): string {
  if (layer.rank === undefined || other.rank === undefined) return '';
  if (layer.rank === other.rank) return ': layers of equal rank are independent';
  return layer.rank < other.rank ? ': imports point down' : '';
}

function main(): void {
  const { files, violations } = checkTree(process.cwd());
  for (const { file, line, why } of violations) console.log(`${file}:${line} ${why}`);
  console.log(`${files} files, ${violations.length} violations`);
  if (violations.length > 0 || files === 0) process.exitCode = 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) main();
