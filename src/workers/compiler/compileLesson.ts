/** Compiles lessons in a worker, which starts at the first call. */
import type { CompileResult, RunLesson } from '../../compiler/index.ts';
import { createWorker } from '../shared/createWorker.ts';
import { CompilerClient } from './compilerClient.ts';
import workerUrl from './compilerWorker.ts?worker&url';
import { type ConversionInput, convertRun } from './convertRun.ts';
import { CONVERTER_NAME } from './protocol.ts';

const client = new CompilerClient(() => createWorker(workerUrl, 'compiler'));

/** Rejects when aborted, or if the worker cannot load. */
export function compileLesson(text: string, signal: AbortSignal): Promise<CompileResult> {
  return client.compile(text, signal);
}

/** Rejects like `compileLesson`, and if the lesson would exceed a limit of the format. */
export async function lessonFromRun(...[run, id, language, signal]: [...ConversionInput, signal: AbortSignal]): Promise<RunLesson> {
  return convertRun(createWorker(workerUrl, CONVERTER_NAME), [run, id, language], signal);
}
