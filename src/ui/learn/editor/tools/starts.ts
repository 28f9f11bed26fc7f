/** The three sources that a new lesson can start from. */
import { assert } from '../../../../base/index.ts';
import { copyLesson } from '../../../../compiler/index.ts';
import type { Language } from '../../../../i18n/index.ts';

export { exampleLesson } from '../../../../compiler/index.ts';
export { lessonFromRun } from '../../../../workers/compiler/compileLesson.ts';

/** Eager, so that the editor's tools remain one chunk. */
const SOURCES = import.meta.glob<string>('../../../../lessons/sources/*.yaml', { query: '?raw', import: 'default', eager: true });

export async function copyOfLesson(builtInId: string, id: string, language: Language): Promise<string> {
  const source = SOURCES[`../../../../lessons/sources/${builtInId}.yaml`];
  assert(source !== undefined, 'the lesson is built in', { builtInId });
  return copyLesson(source, id, language);
}
