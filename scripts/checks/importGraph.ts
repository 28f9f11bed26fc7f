/** Reads the edges of the import graph. `npm run tidy` checks them, and `npm run test:affected` follows them. */
import { posix } from 'node:path';
import { type Node, type Reference, referenceOf } from './syntaxTree.ts';

export interface ImportEdge extends Reference {
  /** The imported file, relative to the root. A package has none. */
  readonly target: string | undefined;
}

/** Returns the edge that a syntax node of `file` declares, if it is an import. */
export function importEdgeOf(file: string, node: Node): ImportEdge | undefined {
  const reference = referenceOf(node);
  if (reference === undefined) return undefined;
  const path = reference.specifier.replace(/\?.*$/, '');
  const target = path.startsWith('.') ? posix.join(posix.dirname(file), path) : undefined;
  return { ...reference, target };
}
