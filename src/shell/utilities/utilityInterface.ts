/** The interface of the utilities that we implement ourselves. */
import type { ExecResult, IFileSystem } from 'just-bash/browser';
import type { Bytes, Prng } from '../../base/index.ts';

export interface ToolInput {
  readonly stdin: () => Bytes;
  readonly fs: IFileSystem;
  readonly folder: string;
  /** The number of lines that a following `head` takes. */
  readonly lines: number | undefined;
  /** µs since 1970. */
  readonly now: () => number;
  readonly random: Prng;
}

export type Tool = (args: readonly string[], input: ToolInput) => Promise<ExecResult>;
