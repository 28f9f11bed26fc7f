/** Marks the results that only accompany a submission, so that they are skipped and not reported as failures. */
import { fail } from '../../base/index.ts';
import { digestOf } from '../format.ts';
import type { Received } from '../model.ts';
import { isEmptyResult } from './readTexts.ts';

export function submissionKey({ read }: Received): string | undefined {
  return read.ok && read.value.type === 'submission' ? digestOf(read.value.submission) : undefined;
}

/** A mail often has both the link and the file, and later mails quote it. */
export function withRepeatsSkipped(
  received: readonly Received[],
  keyOf: (each: Received) => string | undefined = submissionKey,
): readonly Received[] {
  const seen = new Set<string>();
  return received.map((each) => {
    const key = keyOf(each);
    if (key === undefined) return each;
    if (seen.has(key)) return { ...each, role: 'extra' };
    seen.add(key);
    return each;
  });
}

/** Moodle begins the names of a student's files, or of their folders, with `NAME_ID_assignsubmission_`. */
const MOODLE_ATTEMPT = /^.*?_\d+_assignsubmission(?=_)/;
/**
 * Blackboard names a receipt `TITLE_USER_attempt_DATE.txt`, and its files `TITLE_USER_attempt_DATE_NAME`. "attempt" may be
 * translated.
 */
const BLACKBOARD_ATTEMPT = /^.*?[^_]_\p{L}+_\d{4}(?:-\d\d){5}(?=_|\.txt$)/u;

function attemptOf({ source }: Received): string | undefined {
  return (MOODLE_ATTEMPT.exec(source) ?? BLACKBOARD_ATTEMPT.exec(source.replace(/ #\d+$/, '')))?.[0];
}

/**
 * A receipt or an online text has what the student typed, which may be a link. An attempt without any submission remains a failure.
 */
export function withReceiptsSkipped(received: readonly Received[]): readonly Received[] {
  const submitted = new Set(received.filter(({ read }) => read.ok && read.value.type === 'submission').map(attemptOf));
  const marked = received.map((each): Received => {
    const attempt = attemptOf(each);
    if (attempt === undefined || !submitted.has(attempt) || !isEmptyResult(each)) return each;
    return { ...each, read: fail({ code: each.source === `${attempt}.txt` ? 'receipt' : 'comment' }), role: 'extra' };
  });
  return withRepeatsSkipped(marked, (each) => {
    const attempt = attemptOf(each);
    const key = attempt && submissionKey(each);
    return key && `${key} ${attempt}`;
  });
}
