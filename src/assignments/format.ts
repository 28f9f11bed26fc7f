/** Converts assignments and submissions to and from JSON. Runs and journals have the form that they have in a run file. */

import { assert, fail, ok, type Result, sha256, utf8Encode } from '../base/index.ts';
import { MAX_INDEX, MAX_MEMBERS, MAX_TERM } from '../figures/index.ts';
import { type Challenge, challengeOf, runWithChallenge } from '../lessons/challenges/challenge.ts';
import type { LessonTask } from '../lessons/types.ts';
import { EXERCISE_KINDS, GENERATOR_VERSION, generatorOf } from '../practice/index.ts';
import {
  ANSWERS,
  BILINGUAL_TEXT,
  type BilingualText,
  type CheckContext,
  childContextOf,
  EMBEDDED_RUN,
  errorAt,
  type FormatError,
  flag,
  formatVersionOf,
  integer,
  isObject,
  type Json,
  journalShape,
  journalVersionOf,
  LATEST_FORMAT_VERSION,
  LOCALIZED_TEXT,
  list,
  MAX_ANSWERS,
  MAX_CONDITION_LENGTH,
  MAX_MARKS,
  MAX_SCENES,
  MAX_TITLE_LENGTH,
  MOMENT,
  optional,
  pattern,
  record,
  required,
  type SavedRun,
  type Shape,
  type ShapeError,
  text,
  variants,
  withDefault,
  word,
} from '../runs/index.ts';
import { lessonOfDocument } from './lessonDocument.ts';
import {
  type Assignment,
  type ChallengeItem,
  type Choice,
  type Document,
  type DocumentError,
  type Item,
  type ItemWork,
  type LessonItem,
  MAX_EXERCISES,
  MAX_ITEMS,
  MAX_NAME_LENGTH,
  type PracticeItem,
  type QuestionFigure,
  type QuestionItem,
  type Submission,
  type SubmittedAttempt,
} from './model.ts';

/**
 * Version 2 added `chooseAll`, `figure`, `practice` items and lists of chosen answers. Versions 3 to 5 added runs of those
 * versions, and version 4 also `summary`, `try` and `isLesson`.
 */
export const LATEST_VERSION = 5;
/** Version 2 added lists of chosen answers, and version 3 the actions of version 5 of a run. */
const LATEST_SUBMISSION_VERSION = 3;
const FORMAT = /^etcdscope (assignment|submission|run) ([1-9][0-9]{0,8})$/;
const DIGEST_BYTES = 8;

const TITLE = text(MAX_TITLE_LENGTH);

/** A run that holds a challenge. */
const CHALLENGE: Shape<Challenge> = {
  check: (json, context) =>
    EMBEDDED_RUN.check(json, context) ??
    (EMBEDDED_RUN.read(json).challenge === undefined
      ? errorAt(childContextOf(context, 'challenge'), { code: 'missing' })
      : undefined),
  read(json) {
    const challenge = challengeOf(EMBEDDED_RUN.read(json));
    assert(challenge !== undefined, 'a checked run has a challenge');
    return challenge;
  },
  write: (challenge) => EMBEDDED_RUN.write(startOf(challenge)),
  schema: EMBEDDED_RUN.schema,
};

const TASK_FIELDS = record<{ readonly text: BilingualText; readonly done?: string | undefined }>({
  text: required(BILINGUAL_TEXT),
  done: optional(text(MAX_CONDITION_LENGTH)),
});
const TASK: Shape<LessonTask> = {
  ...TASK_FIELDS,
  read(json) {
    const { text, done } = TASK_FIELDS.read(json);
    return { ...text, ...(done !== undefined && { done }) };
  },
  write: ({ en, zh, done }) => TASK_FIELDS.write({ text: { en, zh }, done }),
};

const TERM = integer(1, MAX_TERM);
const FIGURE = record<QuestionFigure>({
  logs: required(list(list(TERM, { most: MAX_INDEX }), { least: 1, most: MAX_MEMBERS })),
  term: optional(TERM),
  names: optional(list(TITLE, { most: MAX_MEMBERS })),
});

const PRACTICE = record<Omit<PracticeItem, 'type'>>({
  kinds: required(list(word(...EXERCISE_KINDS), { least: 1, most: EXERCISE_KINDS.length })),
  count: required(integer(1, MAX_EXERCISES)),
  generator: required(integer(1, GENERATOR_VERSION)),
});

function checkGenerator({ kinds, generator }: Omit<PracticeItem, 'type'>, context: CheckContext): ShapeError | undefined {
  const needed = generatorOf(kinds);
  return generator < needed ? errorAt(childContextOf(context, 'generator'), { code: 'word', words: [String(needed)] }) : undefined;
}

const ITEM = variants<'type', Item>('type', {
  lesson: record<Omit<LessonItem, 'type'>>({
    id: optional(TITLE),
    title: required(BILINGUAL_TEXT),
    look: optional(BILINGUAL_TEXT),
    summary: optional(BILINGUAL_TEXT),
    try: optional(list(TASK, { most: MAX_MARKS })),
    scenes: required(list(EMBEDDED_RUN, { least: 1, most: MAX_SCENES })),
  }),
  challenge: record<Omit<ChallengeItem, 'type'>>({
    id: optional(TITLE),
    title: required(BILINGUAL_TEXT),
    story: optional(BILINGUAL_TEXT),
    challenge: required(CHALLENGE),
  }),
  question: record<Omit<QuestionItem, 'type'>>({
    text: required(LOCALIZED_TEXT),
    figure: optional(FIGURE),
    chooseAll: withDefault<boolean | undefined>(flag, false),
    answers: required(ANSWERS),
  }),
  practice: {
    ...PRACTICE,
    check: (json, context) => PRACTICE.check(json, context) ?? checkGenerator(PRACTICE.read(json), context),
  },
});

const ASSIGNMENT = record<Assignment & { readonly format: string }>(
  {
    format: required(TITLE),
    title: withDefault(TITLE, ''),
    isLesson: optional(flag),
    items: required(list(ITEM, { least: 1, most: MAX_ITEMS })),
  },
  'ignored',
);

const ANSWER_INDEX = integer(0, MAX_ANSWERS - 1);
const ANSWER_INDEXES = list(ANSWER_INDEX, { least: 1, most: MAX_ANSWERS });
const FIRST_ANSWER: Shape<Choice | undefined> = {
  check: (json, context) =>
    json === null ? undefined : (Array.isArray(json) ? ANSWER_INDEXES : ANSWER_INDEX).check(json, context),
  read(json) {
    if (json === null) return undefined;
    return Array.isArray(json) ? [...new Set(ANSWER_INDEXES.read(json))].sort((a, b) => a - b) : ANSWER_INDEX.read(json);
  },
  write: (choice) => choice ?? null,
  schema: { anyOf: [ANSWER_INDEX.schema, ANSWER_INDEXES.schema, { type: 'null' }] },
};

const NAME_TEXT = text(MAX_NAME_LENGTH);
const NAME: Shape<string> = {
  ...NAME_TEXT,
  check: (json, context) =>
    NAME_TEXT.check(json, context) ?? (NAME_TEXT.read(json).trim() === '' ? errorAt(context, { code: 'missing' }) : undefined),
};

const ATTEMPT = record<SubmittedAttempt>(
  { journal: withDefault(journalShape(LATEST_FORMAT_VERSION), []), end: required(MOMENT) },
  'ignored',
);
const WORK = record<ItemWork>(
  { answers: withDefault(list(FIRST_ANSWER, { most: MAX_SCENES * MAX_MARKS }), []), attempt: optional(ATTEMPT) },
  'ignored',
);

const SUBMISSION = record<Submission & { readonly format: string }>(
  {
    format: required(TITLE),
    assignment: required(pattern('id', /^[0-9a-f]{16}$/)),
    title: withDefault(TITLE, ''),
    name: required(NAME),
    items: required(list(WORK, { most: MAX_ITEMS })),
  },
  'ignored',
);

function formatName(type: Document['type'], version: number): string {
  return `etcdscope ${type} ${version}`;
}

/**
 * The oldest version that can hold the content. It is the one that is written, so digests stay and older releases read what they
 * can.
 */
export function versionOf(content: Assignment | Submission): number {
  if ('name' in content) {
    if (content.items.some(({ attempt }) => journalVersionOf(attempt?.journal ?? []) >= 5)) return 3;
    return content.items.some(({ answers }) => answers.some(Array.isArray)) ? 2 : 1;
  }
  const { isLesson, items } = content;
  const runVersion = Math.max(1, ...items.flatMap(runsOf).map(formatVersionOf));
  if (isLesson === true || items.some(hasEnding)) return Math.max(4, runVersion);
  if (runVersion >= 3) return runVersion;
  const needsVersion2 = items.some(
    (item) => item.type === 'practice' || (item.type === 'question' && (item.chooseAll === true || item.figure !== undefined)),
  );
  return needsVersion2 ? 2 : 1;
}

function hasEnding(item: Item): boolean {
  return item.type === 'lesson' && (item.summary ?? item.try) !== undefined;
}

function runsOf(item: Item): readonly SavedRun[] {
  if (item.type === 'challenge') return [startOf(item.challenge)];
  return item.type === 'lesson' ? item.scenes : [];
}

/** Reading drops whatever follows the start. Dropping it when writing too keeps the digest the same. */
function startOf(challenge: Challenge): SavedRun {
  return runWithChallenge(challengeOf(runWithChallenge(challenge)) ?? challenge);
}

export function typeOf(content: Assignment | Submission): Document['type'] {
  return 'name' in content ? 'submission' : 'assignment';
}

export function writeDocument(content: Assignment | Submission): Json {
  const format = formatName(typeOf(content), versionOf(content));
  return 'name' in content ? SUBMISSION.write({ ...content, format }) : ASSIGNMENT.write({ ...content, format });
}

type ReadError =
  FormatError | Extract<DocumentError, { readonly code: 'run' | 'invalidLesson' | 'newerGenerator' | 'manyExercises' }>;

/** @returns the document, and the unknown fields that were ignored */
export function readDocument(
  json: Json,
): Result<{ readonly document: Document; readonly ignored: readonly ShapeError[] }, ReadError> {
  const [, type, version] = (isObject(json) && typeof json.format === 'string' ? FORMAT.exec(json.format) : null) ?? [];
  if (type === undefined) return fail({ code: 'foreign' });
  if (type === 'run') return fail({ code: 'run' });
  const known = type === 'assignment' ? LATEST_VERSION : LATEST_SUBMISSION_VERSION;
  if (Number(version) > known) return fail({ code: 'newer', version: Number(version), known });
  // Before the content is checked: a newer generator may have other kinds and fields.
  const generator = newerGeneratorIn(json);
  if (generator !== undefined) return fail({ code: 'newerGenerator', version: generator, known: GENERATOR_VERSION });
  const context: CheckContext = { trail: undefined, ignored: [] };
  const problem = (type === 'assignment' ? ASSIGNMENT : SUBMISSION).check(json, context);
  if (problem !== undefined) return fail({ code: 'content', ...problem });
  const document: Document =
    type === 'assignment'
      ? { type, assignment: withoutFormat(ASSIGNMENT.read(json)) }
      : { type: 'submission', submission: withoutFormat(SUBMISSION.read(json)) };
  const needed = versionOf(document.type === 'assignment' ? document.assignment : document.submission);
  if (needed > Number(version))
    return fail({
      code: 'content',
      ...errorAt(childContextOf(context, 'format'), { code: 'word', words: [formatName(document.type, needed)] }),
    });
  if (document.type === 'assignment' && exerciseCountOf(document.assignment) > MAX_EXERCISES)
    return fail({ code: 'manyExercises', most: MAX_EXERCISES });
  if (document.type === 'assignment' && document.assignment.isLesson && lessonOfDocument(document.assignment) === undefined)
    return fail({ code: 'invalidLesson' });
  return ok({ document, ignored: context.ignored });
}

function newerGeneratorIn(json: Json): number | undefined {
  const items: readonly Json[] = isObject(json) && Array.isArray(json.items) ? json.items : [];
  return items
    .map((item) => (isObject(item) && item.type === 'practice' && typeof item.generator === 'number' ? item.generator : 0))
    .find((version) => Number.isInteger(version) && version > GENERATOR_VERSION);
}

function exerciseCountOf({ items }: Assignment): number {
  return items.reduce((sum, item) => sum + (item.type === 'practice' ? item.count : 0), 0);
}

function withoutFormat<T extends { readonly format: string }>({ format: _, ...content }: T): Omit<T, 'format'> {
  return content;
}

/**
 * The start of the SHA-256 of the JSON, without defaults and white space and with sorted keys. A file and its link have the same.
 */
export function digestOf(content: Assignment | Submission): string {
  const sorted = (_: string, json: Json): Json =>
    isObject(json) ? Object.fromEntries(Object.entries(json).sort(([a], [b]) => (a < b ? -1 : 1))) : json;
  const hash = sha256(utf8Encode(JSON.stringify(writeDocument(content), sorted)));
  return Array.from(hash.slice(0, DIGEST_BYTES), (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');
}
