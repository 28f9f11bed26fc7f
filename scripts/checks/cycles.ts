/** Finds import cycles among files, and among folders (a folder counts only the files directly in it). */
import { posix } from 'node:path';
import type { Source, Violation } from './violation.ts';

/** An edge of the import graph, with the location of its import. */
interface Edge {
  readonly to: string;
  readonly file: string;
  readonly line: number;
}

/** Returns a violation for each import that closes a cycle of files or of folders. */
export function findCycles(sources: readonly Source[]): readonly Violation[] {
  const files = new Map<string, readonly Edge[]>();
  const folders = new Map<string, Edge[]>();
  for (const { file, imports } of sources) {
    const folder = posix.dirname(file);
    const edges = imports
      .flatMap(({ target, line, kind }) => (target === undefined ? [] : { to: target, file, line, kind }))
      // A worker that spawns its own entry references itself by URL, which is not an import.
      .filter(({ to, kind }) => !(to === file && kind === 'url'));
    files.set(file, edges);
    const outgoing = folders.get(folder) ?? [];
    folders.set(folder, outgoing);
    for (const edge of edges) {
      const to = posix.dirname(edge.to);
      if (to !== folder) outgoing.push({ ...edge, to });
    }
  }
  return [...backEdges(files, 'closes a cycle'), ...backEdges(folders, 'closes a cycle of folders')];
}

/** Depth-first search that reports every back edge with its cycle. */
function backEdges(edges: ReadonlyMap<string, readonly Edge[]>, label: string): Violation[] {
  const violations: Violation[] = [];
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (node: string): void => {
    path.push(node);
    const followed = new Set<string>();
    for (const { to, file, line } of edges.get(node) ?? []) {
      if (followed.has(to)) continue;
      followed.add(to);
      const start = path.indexOf(to);
      if (start >= 0) violations.push({ file, line, why: `${label}: ${[...path.slice(start), to].join(' → ')}` });
      else if (!done.has(to)) visit(to);
    }
    path.pop();
    done.add(node);
  };
  for (const node of edges.keys()) if (!done.has(node)) visit(node);
  return violations;
}
