/** Messages for annotations (captions and questions) and their editor. */
import { lazyGroup } from './lazyGroup.ts';

export const annotations = {
  row: 'Notes and questions',
  goTo: (clock: string, text: string) => `${clock}: ${text}`,
  goTitle: 'Jump to this note (Page Up, Page Down). Drag to move it.',
  edit: 'Edit this note',
  resume: 'Continue',
  choose: 'Choose an answer.',
  editorTitle: (clock: string) => `Note at ${clock}`,
  noteLabel: 'Note',
  questionLabel: 'Question',
  isQuestion: 'Multiple-choice question',
  answer: (letter: string) => `Answer ${letter}`,
  isRight: (letter: string) => `${letter} is correct`,
  explanation: (letter: string) => `Explanation for ${letter}`,
  removeAnswer: (letter: string) => `Remove ${letter}`,
  add: 'Add an answer',
  bilingual: 'In English and 中文',
  save: 'Save',
  cancel: 'Cancel',
  remove: 'Delete',
  moveHere: (clock: string) => `Move to ${clock}`,
  needsText: 'Enter some text.',
  needsAnswers: 'A question needs at least two answers, and at least one must be correct.',
  saved: (clock: string) => `Added a note at ${clock}`,
  changed: (clock: string) => `Edited the note at ${clock}`,
  moved: (from: string, to: string) => `Moved from ${from} to ${to}`,
  removed: (clock: string) => `Deleted the note at ${clock}`,
};

export const annotationMessages = lazyGroup('annotations', annotations);
