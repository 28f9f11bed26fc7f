/** The arguments of a wrapper around one of just-bash's utilities. */
import type { ExecResult } from 'just-bash/browser';

/** Runs just-bash's own utility. */
export type RunOriginal = (args: string[]) => Promise<ExecResult>;
/** Reads a file's text, or standard input's. */
export type ReadText = (path: string | undefined) => Promise<string | undefined>;
