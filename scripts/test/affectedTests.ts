/**
 * Chooses the unit and simulation tests that a change can reach, by following the import graph backwards from the changed files.
 *
 * Tests also read files and start programs, which imports do not show. A module therefore also depends on each file or folder that
 * one of its strings names. If a path is computed, the module depends on the folder before the computed part, or else on every file
 * with that extension. A module that starts processes depends on all commands. If nothing names a changed file, all tests are
 * chosen.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { importEdgeOf } from '../checks/importGraph.ts';
import { type Node, parse, textOf, walk } from '../checks/syntaxTree.ts';

const MODULE = /\.([cm]?[jt]s|tsx)$/;
export const TEST_FILE = /\.test\.tsx?$/;
/** Every test depends on these files. */
const CONFIGURATION = /^(package(-lock)?\.json|tsconfig.*\.json|vitest\.config\.ts|scripts\/test\/nativeLoader\.js)$/;
/** Every test depends on this module and its imports. */
const SETUP = 'tests/setup.ts';
const COMMANDS = 'src/cli';
/** The repository's checks scan these whole folders, which does not tell what a file in them is for. */
const SCANNED_FOLDERS = ['src', 'tests', 'scripts', 'docs'];

/**
 * Lists the files in which the working tree differs from a commit. New files count, and a renamed file has both names.
 *
 * @throws Error if git does not know the commit
 */
export function changedFiles(root: string, commit: string): readonly string[] {
  return [
    ...listWithGit(root, 'diff', '--name-only', '--no-renames', '--end-of-options', commit, '--'),
    ...listWithGit(root, 'ls-files', '--others', '--exclude-standard'),
  ];
}

/** Reads the text of every module in the working tree. */
export function readModules(root: string): ReadonlyMap<string, string> {
  const files = listWithGit(root, 'ls-files', '--cached', '--others', '--exclude-standard');
  const modules = files.filter((file) => MODULE.test(file) && existsSync(join(root, file)));
  return new Map(modules.map((file) => [file, readFileSync(join(root, file), 'utf8')]));
}

function listWithGit(root: string, command: string, ...args: readonly string[]): readonly string[] {
  const output = execFileSync('git', [command, '-z', ...args], { cwd: root, encoding: 'utf8', stdio: 'pipe' });
  return output.split('\0').filter((file) => file !== '');
}

export interface DependencyGraph {
  readonly tests: readonly string[];
  /** The modules that depend on a file, on a folder, or on an extension such as `*.md`. */
  readonly dependents: ReadonlyMap<string, readonly string[]>;
}

export function buildGraph(modules: ReadonlyMap<string, string>): DependencyGraph {
  const dependents = new Map<string, string[]>();
  for (const [file, text] of modules) {
    for (const dependency of new Set(dependenciesOf(file, text))) {
      const known = dependents.get(dependency) ?? [];
      known.push(file);
      dependents.set(dependency, known);
    }
  }
  return { tests: [...modules.keys()].filter((file) => TEST_FILE.test(file)), dependents };
}

export function affectedTests(graph: DependencyGraph, changed: readonly string[]): readonly string[] {
  if (changed.some((file) => CONFIGURATION.test(file) || isUnknown(graph, file))) return graph.tests;
  const reached = reachedFrom(graph, changed);
  return reached.has(SETUP) ? graph.tests : graph.tests.filter((file) => reached.has(file));
}

/** The files themselves, and all that depend on them through files that `isFollowed` accepts. */
export function reachedFrom(
  graph: DependencyGraph,
  files: readonly string[],
  isFollowed: (file: string) => boolean = () => true,
): ReadonlySet<string> {
  const reached = new Set(files);
  // The iteration also visits the files that it adds.
  for (const file of reached) for (const dependent of dependentsOf(graph, file).filter(isFollowed)) reached.add(dependent);
  return reached;
}

export function dependentsOf({ dependents }: DependencyGraph, file: string): readonly string[] {
  return namesOf(file).flatMap((name) => dependents.get(name) ?? []);
}

function isUnknown({ dependents }: DependencyGraph, file: string): boolean {
  return !MODULE.test(file) && namesOf(file).every((name) => SCANNED_FOLDERS.includes(name) || !dependents.has(name));
}

/** The names by which a module can depend on a file. */
function namesOf(file: string): readonly string[] {
  const names = MODULE.test(file) ? [] : [`*${posix.extname(file)}`];
  for (let path = file; path !== '.'; path = posix.dirname(path)) names.push(path);
  return names;
}

function dependenciesOf(file: string, text: string): readonly string[] {
  const dependencies = [`${posix.dirname(file)}/__snapshots__/${posix.basename(file)}.snap`];
  walk(parse(file, text).program, (node, parent, field) => {
    // An import of types has no effect at run time.
    if (node.importKind === 'type' || node.exportKind === 'type' || node.type === 'TSImportType') return;
    const edge = importEdgeOf(file, node);
    if (edge?.target !== undefined) dependencies.push(edge.target);
    if (edge?.specifier === 'node:child_process') dependencies.push(COMMANDS);
    const isSpecifier = field === 'source' && parent?.type !== 'ImportExpression';
    const pattern = isSpecifier ? undefined : patternOf(node);
    if (pattern !== undefined) dependencies.push(...pathsNamedBy(pattern, file));
  });
  return dependencies;
}

/** The text of a string, with `*` for each computed part. */
function patternOf(node: Node): string | undefined {
  if (node.type !== 'TemplateLiteral') return textOf(node);
  const parts = node.quasis as readonly { readonly value: { readonly raw: string } }[]; // as ESTree defines them
  return parts.map(({ value }) => value.raw).join('*');
}

/** Returns what a string could name. Most strings are not paths, and their results match no file. */
function pathsNamedBy(pattern: string, file: string): readonly string[] {
  // Code for the browser reaches files only through the bundler, which needs relative paths.
  const runsInBrowser = file.startsWith('src/') && !file.startsWith(`${COMMANDS}/`);
  if (runsInBrowser && !/^\.\.?\//.test(pattern)) return [];
  const extension = /^(?:\*.*)?(\.\w+)$/.exec(pattern)?.[1];
  // In a command, a path that begins with a computed part belongs to the user.
  if (extension !== undefined && !file.startsWith('src/')) return [pattern, `*${extension}`];
  const fixedPart = pattern.replace(/[^/]*\*.*/s, '');
  if (!/\w|\.\//.test(fixedPart)) return [];
  return ['.', posix.dirname(file)].map((base) => posix.join(base, fixedPart, '.'));
}
