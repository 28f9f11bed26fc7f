/** Compiles lessons in a worker, which starts at the first call. */
import type { CompileResult } from '../../compiler/index.ts';
import { createWorker } from '../shared/createWorker.ts';
import { CompilerClient } from './compilerClient.ts';
import workerUrl from './compilerWorker.ts?worker&url';

const client = new CompilerClient(() => createWorker(workerUrl, 'compiler'));

/** Rejects when aborted, or if the worker cannot load. */
export function compileLesson(text: string, signal: AbortSignal): Promise<CompileResult> {
  return client.compile(text, signal);
}
