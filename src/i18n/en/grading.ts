/** Messages of grading, for the page and for `etcdscope grade`, and the errors of assignment and submission files. */
import { lazyGroup } from './lazyGroup.ts';

const counted = (count: number, one: string, many: string) => `${count} ${count === 1 ? one : many}`;

export const grading = {
  title: 'Grade submissions',
  close: 'Close',
  lead: 'Drop the students’ files here, or paste their links. Nothing leaves this browser. The results are not stored: download the CSV before you reload or close the page.',
  choose: 'Choose files',
  links: 'Links, or a whole mail',
  addLinks: 'Add links',
  noLinks: 'This text has no link to a submission or an assignment.',
  assignment: 'Assignment',
  untitled: 'Untitled',
  assignmentOption: (title: string, digest: string, submissions: number) =>
    `${title} (${digest}): ${counted(submissions, 'submission', 'submissions')}`,
  needsAssignment: (count: number, title: string) =>
    `${counted(count, 'submission is', 'submissions are')} waiting. Add your own file or link of the assignment “${title}”: challenges are replayed from it.`,
  progress: (done: number, count: number) => `Replaying: ${done} of ${count}`,
  summary: (graded: number, rejected: number) =>
    `${counted(graded, 'submission', 'submissions')} graded${rejected === 0 ? '' : `, ${rejected} not graded`}.`,
  failed: (details: string) => `Grading has stopped: ${details}`,
  retry: 'Try again',
  results: 'Results',
  name: 'Name',
  file: 'File or link',
  link: (number: number, detail: string) => `Link ${number} (${detail})`,
  note: 'Note',
  challenges: 'Challenges',
  questions: 'Questions*',
  selfReported: '* Self-reported: first answers cannot be verified. Challenges are verified by replay.',
  howToOpen: 'Click a verdict, or choose it with the arrow keys, to open that run.',
  sharedName: 'repeated name',
  notGraded: 'Not graded',
  download: 'Download CSV',
  csvName: (title: string) => `${title} results`,
  clear: 'Clear',
  open: (result: string, name: string, item: string) => `${result}: open the run of ${name}, ${item}`,
  viewing: (name: string, item: string, result: string) => `${name} · ${item} · ${result}`,
  back: 'Back to results',
  columns: {
    passed: 'Challenges passed (verified)',
    right: 'Questions right (self-reported)',
    outOf: (title: string, count: number) => `${title}, of ${count}`,
    points: (item: string) => `${item} (verified)`,
    verdict: (number: number) => `${number}. Verdict`,
    seconds: (number: number) => `${number}. Virtual seconds`,
    score: (item: string, count: number) => `${item} (self-reported, of ${count})`,
    answers: (number: number) => `${number}. First answers`,
  },
  noAttempt: 'not attempted',
  outcomes: {
    solved: 'passed',
    impossible: 'passed',
    timeout: 'over time',
    forbidden: 'not allowed',
    violated: 'rule broken',
    changedStart: 'start changed',
    invalid: 'invalid action',
    tooLong: 'too many actions or messages',
    tooSlow: 'not graded: too slow to replay',
    unfinished: 'goal not reached',
    unreadable: 'error in the goal',
  },
  forbidden: (kind: string) => `not allowed: ${kind}`,
  errors: {
    empty: 'The file is empty.',
    foreign: 'This is neither an etcdscope submission nor an assignment.',
    run: 'This is a saved run, not a submission or an assignment.',
    archive: 'This is a ZIP archive or an Office document. Unpack it, or copy the links out of it.',
    unreadable: (message: string) => `The file cannot be read: ${message}`,
    newer: (version: number, known: number) =>
      `This is from a newer etcdscope: it has format ${version}, and this version reads formats up to ${known}.`,
    long: {
      bytes: (most: number) => `Too large: the limit is ${most.toLocaleString('en')} bytes.`,
      characters: (most: number) => `Too long for a link: the limit is ${most.toLocaleString('en')} characters. Use a file.`,
      things: (most: number) => `Too many values: the limit is ${most.toLocaleString('en')}.`,
    },
    at: (why: string, where: string) => `${why} (${where})`,
    otherAssignment: (name: string, title: string) => `${name} handed this in for another assignment, “${title}”.`,
    otherVersion: (name: string) => `${name} handed this in for an assignment with the same title but other content.`,
    assignment: (title: string) => `This is another assignment, “${title}”, not a submission.`,
    mismatch: 'Its items or answers do not match the assignment. It was changed after it was handed in.',
    duplicate: (source: string) => `This is a duplicate of ${source}.`,
  },
};

export const gradingMessages = lazyGroup('grading', grading);
