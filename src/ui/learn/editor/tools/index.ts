/**
 * The large dependencies of the lesson editor, loaded only by `loadEditorTools`. The single file bundles this module separately,
 * with its own copy of all that it imports, so it must import no React and no app state.
 */
export { decodeLessonFile } from '../../../../compiler/index.ts';
export { compileLesson } from '../../../../workers/compiler/compileLesson.ts';
export { createCodeEditor } from './codeEditor.ts';
export { copyOfLesson, exampleLesson, lessonFromRun } from './starts.ts';
