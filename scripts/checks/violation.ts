/** Declares what the checks of `npm run tidy` read and report. */
import type { ImportEdge } from './importGraph.ts';

/** One broken rule. `file` is relative to the root of the tree, with forward slashes; `line` counts from 1. */
export interface Violation {
  readonly file: string;
  readonly line: number;
  readonly why: string;
}

export interface Import extends ImportEdge {
  readonly line: number;
}

export interface Source {
  /** Relative to the root, with forward slashes. */
  readonly file: string;
  readonly imports: readonly Import[];
  readonly exportedTypes: readonly { readonly name: string; readonly line: number }[];
  readonly misuses: readonly Violation[];
}
