/** Refuses a lesson whose run files would exceed a limit of their format, because nothing could open them. */
import type { Bytes } from '../../base/index.ts';
import { type LessonSource, readSource, TOO_LARGE } from '../../compiler/index.ts';
import { MAX_MARKS, type SavedRun, writeRunFile } from '../../runs/index.ts';
import { readTextFile } from '../shared/readInputFiles.ts';
import { decodeRun } from '../shared/readRunFile.ts';

/** Checks the limits that are known before the lesson plays. */
export function readLessonForRunFiles(path: string): LessonSource {
  const source = readSource(readTextFile(path, TOO_LARGE), path);
  for (const { steps } of source.scenes) {
    const excess = steps.filter(({ type }) => type === 'mark')[MAX_MARKS];
    excess?.node.fail(`a scene can have at most ${MAX_MARKS.toLocaleString('en')} say and ask steps: start another with “scene:”`);
  }
  return source;
}

/** Checks the other limits by reading the file back. */
export function toReadableRunFile(run: SavedRun, path: string): Bytes {
  const file = writeRunFile(run);
  decodeRun(file, `cannot write ${path}`);
  return file;
}
