/** Messages for annotations (captions and questions) and their editor. */
import { lazyGroup } from './lazyGroup.ts';

export const annotations = {
  row: 'Marks',
  goTo: (clock: string, text: string) => `${clock}: ${text}`,
  goTitle: 'Go there (Page Up, Page Down); drag it to another moment',
  edit: 'Change what is said here',
  choose: 'Choose an answer.',
  answers: 'Answers',
  right: 'Right',
  wrong: 'Not quite',
  write: (clock: string) => `At ${clock}`,
  say: 'What is there to say?',
  ask: 'What do you ask?',
  isQuestion: 'With answers to choose from',
  answer: (letter: string) => `Answer ${letter}`,
  isRight: (letter: string) => `${letter} is right`,
  why: (letter: string) => `Why ${letter} is right, or not`,
  drop: (letter: string) => `Remove ${letter}`,
  add: 'One more answer',
  both: 'In English and 中文',
  save: 'Save',
  cancel: 'Cancel',
  remove: 'Delete',
  moveHere: (clock: string) => `Move it to ${clock}`,
  needsText: 'There is nothing to say yet.',
  needsAnswers: 'A question has two answers at least, and one of them is right.',
  saved: (clock: string) => `Marked ${clock}`,
  changed: (clock: string) => `Changed what is said at ${clock}`,
  moved: (from: string, to: string) => `Moved from ${from} to ${to}`,
  removed: (clock: string) => `Deleted what was said at ${clock}`,
};

export const annotationMessages = lazyGroup('annotations', annotations);
