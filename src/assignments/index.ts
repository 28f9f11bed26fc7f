/** Assignments and submissions: their files and links, and grading. */
export * from './collect.ts';
export { type CsvCell, writeCsv } from './csv.ts';
export {
  encodeDocumentLink,
  MAX_DOCUMENT_LINK_CHARACTERS,
  readDocuments,
  writeDocumentFile,
} from './documents.ts';
export { digestOf } from './format.ts';
export { withAssignmentJson } from './homeworkFile.ts';
export { inLanguage } from './inLanguage.ts';
export {
  answerCountOf,
  answersTo,
  attemptOf,
  challengeItem,
  exercisesOf,
  indexesOf,
  isRightChoice,
  lessonItem,
  runOfAttempt,
  submissionWithStandIns,
} from './items.ts';
export * from './judgeSubmission.ts';
export * from './lessonDocument.ts';
export * from './model.ts';
export { type Grader, judgeAll } from './pool.ts';
export { printable } from './printable.ts';
export { type Graded, gradeClass, gradedOf, type ItemResult, type Score } from './results.ts';
