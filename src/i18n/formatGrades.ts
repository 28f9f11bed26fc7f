/** Formats the results of grading and the reasons for not grading a file, and lays out the CSV. */
import {
  type Assignment,
  answerCountOf,
  type Choice,
  type CsvCell,
  type Graded,
  type Item,
  type ItemResult,
  indexesOf,
  printable,
  type RejectionCause,
  type Score,
} from '../assignments/index.ts';
import type { Messages } from './en/messages.ts';
import { formatRunReadError } from './formatRunReadError.ts';

type Language = 'en' | 'zh';

export function formatDocumentError(messages: Messages, cause: RejectionCause): string {
  const { errors, untitled } = messages.grading;
  switch (cause.code) {
    case 'empty':
    case 'foreign':
    case 'run':
    case 'invalidLesson':
    case 'archive':
    case 'encrypted':
    case 'damagedArchive':
    case 'compression':
    case 'damagedMail':
    case 'emptyMail':
    case 'opaque':
    case 'mailPart':
    case 'receipt':
    case 'comment':
    case 'garbled':
    case 'hidden':
    case 'emptyFolder':
    case 'manyDamagedLinks':
    case 'onlyAssignment':
    case 'mismatch':
      return errors[cause.code];
    case 'limit':
      return errors.limit[cause.limit](cause.most);
    case 'unreadable':
      return errors.unreadable(cause.message);
    case 'newer':
      return errors.newer(cause.version, cause.known);
    case 'newerGenerator':
      return errors.newerGenerator(cause.version, cause.known);
    case 'manyExercises':
      return errors.manyExercises(cause.most);
    case 'exerciseChoice':
      return errors.exerciseChoice(cause.item, cause.exercise);
    case 'long':
      return errors.long[cause.unit](cause.most);
    case 'otherAssignment':
      return cause.hasSameTitle ? errors.otherVersion(cause.name) : errors.otherAssignment(cause.name, cause.title || untitled);
    case 'assignment':
      return errors.assignment(cause.title || untitled);
    case 'duplicate':
      return errors.duplicate(cause.of);
    default: {
      const { why, where } = formatRunReadError(messages, cause);
      return where === '' ? why : errors.at(why, where);
    }
  }
}

const NAMES_SHOWN = 3;

/** The warnings on a graded submission: a shared name, or identical work. */
export function formatFlags(messages: Messages, { hasSharedName, identicalTo }: Graded): readonly string[] {
  const texts = messages.grading;
  const names = identicalTo.slice(0, NAMES_SHOWN);
  return [
    ...(hasSharedName ? [texts.sharedName] : []),
    ...(names.length > 0 ? [texts.identical(names, identicalTo.length - names.length)] : []),
  ];
}

/** The sentence that names the students with an attempt that was not replayed to its end; none if there are none. */
export function formatTooSlow(messages: Messages, graded: readonly Graded[]): readonly string[] {
  const names = graded
    .filter(({ items }) => items.some((item) => item.type === 'challenge' && item.verdict?.outcome === 'tooSlow'))
    .map(({ submission }) => printable(submission.name));
  return names.length === 0 ? [] : [messages.grading.tooSlow(names)];
}

/** For example `2. Why 2N+1?`. @param index from 0 */
export function formatItem(messages: Messages, item: Item, index: number, language: Language): string {
  return `${index + 1}. ${formatItemTitle(messages, item, language)}`;
}

/** Questions about figures share their texts, so such a question is named by its first line and its logs. */
export function formatItemTitle(messages: Messages, item: Item, language: Language): string {
  if (item.type === 'practice') return messages.grading.exercises(item.count);
  const title = item.type === 'question' ? item.text : item.title;
  const text = typeof title === 'string' ? title : title[language];
  if (item.type !== 'question' || item.figure === undefined) return text;
  return `${text.split('\n', 1)[0]} (${item.figure.logs.map((log) => log.join(' ') || '-').join(' / ')})`;
}

/** Like {@link formatItem}, with the asterisk that marks self-reported results. */
export function formatMarkedItem(messages: Messages, item: Item, index: number, language: Language): string {
  const label = formatItem(messages, item, index, language);
  return item.type === 'challenge' ? label : label.replace('.', '*.');
}

/** Distinguishes a lesson from its challenge, which has the same title. */
export function formatItemType(messages: Messages, { type }: Item): string | undefined {
  return type === 'lesson' || type === 'challenge' ? messages.grading.itemTypes[type] : undefined;
}

export function formatScore({ count, of }: Score): string {
  return of === 0 ? '–' : `${count}/${of}`;
}

export function formatItemResult(messages: Messages, result: ItemResult): string {
  if (result.type === 'questions') return formatScore(result.right);
  const texts = messages.grading;
  if (result.verdict === undefined) return texts.noAttempt;
  const { outcome, kind } = result.verdict;
  return kind === undefined ? texts.outcomes[outcome] : texts.forbidden(messages.challenge.kinds[kind]);
}

/** A letter for each chosen position, such as `B` or `AC`. */
function formatChoice(choice: Choice | undefined): string {
  return String.fromCharCode(...indexesOf(choice).map((index) => 65 + index)) || '?';
}

/** The header, then a row for each submission. Scores are plain numbers, because a spreadsheet takes `2/3` for a date. */
export function csvRows(
  messages: Messages,
  language: Language,
  assignment: Assignment,
  graded: readonly Graded[],
): readonly CsvCell[][] {
  const texts = messages.grading;
  const { columns } = texts;
  const { items } = assignment;
  const challengeCount = items.filter(({ type }) => type === 'challenge').length;
  const answerCount = items.reduce((sum, item) => sum + answerCountOf(item), 0);
  const header = [
    texts.name,
    columns.outOf(columns.passed, challengeCount),
    columns.outOf(columns.right, answerCount),
    ...items.flatMap((item, i) =>
      item.type === 'challenge'
        ? [columns.points(formatItem(messages, item, i, language)), columns.verdict(i + 1), columns.seconds(i + 1)]
        : [
            columns.score(formatItem(messages, item, i, language), answerCountOf(item)),
            columns.answers(i + 1),
            ...(item.type === 'practice' ? [columns.rightAnswers(i + 1), columns.kinds(i + 1)] : []),
          ],
    ),
    texts.file,
    texts.note,
    columns.outOf(texts.total, challengeCount + answerCount),
  ];
  function cellsOf(result: ItemResult): CsvCell[] {
    if (result.type === 'challenge') return [Number(result.isPassed), formatItemResult(messages, result), result.seconds ?? ''];
    const { right, answers, exercises } = result;
    const lists = exercises
      ? [exercises.map(({ rightAnswer }) => formatChoice(rightAnswer)), exercises.map(({ kind }) => kind)]
      : [];
    return [right.count, ...[answers.map(formatChoice), ...lists].map((list) => list.join(' '))];
  }
  const rows = graded.map((each) => [
    each.submission.name,
    each.passed.count,
    each.right.count,
    ...each.items.flatMap(cellsOf),
    each.source,
    formatFlags(messages, each).join('; '),
    each.total.count,
  ]);
  return [header, ...rows];
}
