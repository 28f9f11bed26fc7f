/** The output of `etcdscope grade`, as a table or as JSON. */
import { type Assignment, digestOf, type Graded, printable, type Rejected } from '../../assignments/index.ts';
import {
  formatDocumentError,
  formatFlags,
  formatItem,
  formatItemResult,
  formatItemType,
  formatMarkedItem,
  formatScore,
  type Language,
  type Messages,
} from '../../i18n/index.ts';
import { alignColumns } from './alignColumns.ts';

export interface GradeReport {
  readonly messages: Messages;
  readonly language: Language;
  readonly assignment: Assignment;
  readonly graded: readonly Graded[];
  readonly rejected: readonly Rejected[];
  readonly skipped: readonly Rejected[];
}

/** The items are listed above the table, whose columns have their numbers. */
export function tableLines({ messages, language, assignment, graded, rejected }: GradeReport): readonly string[] {
  const texts = messages.grading;
  const { title, items } = assignment;
  const numbers = items.map(({ type }, i) => `${i + 1}${type === 'challenge' ? '' : '*'}`);
  const rows = graded.map((each) => [
    each.submission.name,
    formatScore(each.passed),
    formatScore(each.right),
    ...each.items.map((result) => formatItemResult(messages, result)),
    [each.source, ...formatFlags(messages, each).map((flag) => `(${flag})`)].join(' '),
    formatScore(each.total),
  ]);
  const header = [texts.name, texts.challenges, texts.questions, ...numbers, texts.file, texts.total];
  return [
    printable(`${title || texts.untitled} (${digestOf(assignment)})`),
    ...items.map((item, i) => {
      const type = formatItemType(messages, item);
      return printable(`  ${formatMarkedItem(messages, item, i, language)}${type === undefined ? '' : ` (${type})`}`);
    }),
    '',
    ...alignColumns([header, ...rows].map((row) => row.map(printable))),
    '',
    texts.selfReported,
    texts.summary(graded.length, rejected.length),
  ];
}

export function jsonReport({ messages, language, assignment, graded, rejected, skipped }: GradeReport): string {
  const named = ({ source, cause }: Rejected) => ({ source, cause: cause.code, message: formatDocumentError(messages, cause) });
  const json = JSON.stringify({
    title: assignment.title,
    digest: digestOf(assignment),
    items: assignment.items.map((item, i) => ({ type: item.type, label: formatItem(messages, item, i, language) })),
    graded: graded.map(({ submission: { name }, source, hasSharedName, identicalTo, passed, right, total, items }) => ({
      name,
      source,
      hasSharedName,
      identicalTo: identicalTo.length === 0 ? undefined : identicalTo,
      challenges: passed,
      questions: right,
      total,
      items: items.map((result) =>
        result.type === 'questions'
          ? {
              selfReported: true,
              answers: result.answers,
              right: result.right.count,
              exercises: result.exercises?.map(({ kind, seed, rightAnswer, isRight }) => ({ kind, seed, rightAnswer, isRight })),
            }
          : {
              passed: result.isPassed,
              outcome: result.verdict?.outcome ?? 'notAttempted',
              forbidden: result.verdict?.kind,
              seconds: result.seconds,
            },
      ),
    })),
    rejected: rejected.map(named),
    skipped: skipped.length === 0 ? undefined : skipped.map(named),
  });
  // JSON.stringify escapes only the control characters below U+0020.
  return json.replace(/[\p{Cc}\p{Bidi_Control}]/gu, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
