/**
 * Checks that the paths cited in comments and docs exist. A path is relative to the root, to `src/`, or to the citing file's folder
 * or an ancestor of it. Paths in other projects are prefixed with their repository (`etcd-io/raft:doc.go`); Go files are always
 * ignored.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { commentsOf } from './syntaxTree.ts';
import type { Violation } from './violation.ts';

/** Folders to scan: the comments of source files, and the whole text of Markdown files. */
const ROOTS = ['src', 'tests', 'scripts', 'docs', '.'];
/** Generated or recorded content. */
const SKIPPED_FOLDERS = new Set(['node_modules', 'dist', 'test-results', 'recorded']);
const BUILT_FILES = ['etcdscope.html'];

/** A file name with a known extension, or a path in a top-level folder; not within a word or URL, nor after a repository name. */
const PATH =
  /(?<![\w@:./~$*{}-])(?:(?:[\w.-]+\/)*[\w.-]+\.(?:tsx?|css|mjs|md|html)|(?:src|tests|scripts|docs)(?:\/[\w.-]*\w)+)(?![\w/*{}]|\.\w)/g;

export function checkCitations(root: string): readonly Violation[] {
  const names = new Set(BUILT_FILES);
  const files = ROOTS.filter((folder) => existsSync(join(root, folder))).flatMap((folder) => list(root, folder, names));
  return files.flatMap((file) =>
    citationsOf(file, readFileSync(join(root, file), 'utf8'))
      .filter(({ path }) => !exists(root, file, path, names))
      .map(({ path, line }) => ({ file, line, why: `cites ${path}, which does not exist` })),
  );
}

/** Lists the files to scan below a folder (for '.', not recursively). Adds the base name of every file to `names`. */
function list(root: string, folder: string, names: Set<string>): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return folder === '.' || SKIPPED_FOLDERS.has(entry.name) ? [] : list(root, path, names);
    names.add(entry.name);
    return /\.(?:tsx?|md)$/.test(entry.name) ? [path] : [];
  });
}

function citationsOf(file: string, text: string): { readonly path: string; readonly line: number }[] {
  const texts = file.endsWith('.md') ? [{ start: 0, value: text }] : commentsOf(file, text);
  return texts.flatMap(({ start, value }) =>
    [...value.matchAll(PATH)]
      .filter(([path]) => !path.endsWith('.go'))
      .map((match) => ({ path: match[0], line: text.slice(0, start + match.index).split('\n').length })),
  );
}

function exists(root: string, file: string, path: string, names: ReadonlySet<string>): boolean {
  if (!path.includes('/')) return names.has(path);
  for (let folder = posix.dirname(file); ; folder = posix.dirname(folder)) {
    if (existsSync(join(root, folder, path))) return true;
    if (folder === '.') return existsSync(join(root, 'src', path)) || path.split('/').some((part) => SKIPPED_FOLDERS.has(part));
  }
}
