/** The lesson compiler, which the command line and the editor's worker share. */
export { assembleLesson } from './assembleLesson.ts';
export { type Compiled, compile, compileChallenge, compileMenuScene } from './compile.ts';
export { type CompileResult, compileOwnLesson, type LessonProblem } from './compileOwnLesson.ts';
export { LessonError } from './lessonError.ts';
export { type RunLesson, writeRunAsLesson } from './lessonFromRun.ts';
export { nextTask } from './nextTask.ts';
export { type ChallengeSource, type LessonSource, readDrill, readMenuScene, readSource } from './readLessonFile.ts';
export { formatReport, type ReportEntry } from './report.ts';
export { decodeLessonFile, TOO_LARGE } from './sourceText.ts';
export { copyLesson } from './starts/copyLesson.ts';
export { exampleLesson } from './starts/exampleLesson.ts';
export { type Vocabulary, vocabularyOf } from './vocabulary.ts';
