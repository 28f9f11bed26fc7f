/** The messages between the page and the compiler worker, which compiles one lesson at a time. */
import type { CompileResult } from '../../compiler/index.ts';

export type CompilerRequest = { readonly type: 'compile'; readonly text: string } | { readonly type: 'cancel' };

/** A compilation sends `progress` at its start and at each step, and ends with `result` or `stopped`. */
export type CompilerReply =
  | { readonly type: 'progress'; readonly line: number }
  | { readonly type: 'result'; readonly result: CompileResult }
  | { readonly type: 'stopped'; readonly reason: string };

/** A worker of this name does not compile, but exposes `writeRunAsLesson`. */
export const CONVERTER_NAME = 'converter';
