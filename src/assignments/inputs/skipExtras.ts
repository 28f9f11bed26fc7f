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

/** Blackboard names a receipt `TITLE_USER_attempt_DATE.txt`, and the files of that attempt `TITLE_USER_attempt_DATE_NAME`. */
function attemptOf({ source }: Received): string | undefined {
  // The word "attempt" is not required, so that it may be translated.
  return /^.*?[^_]_\p{L}+_\d{4}(?:-\d\d){5}(?=_|\.txt$)/u.exec(source.replace(/ #\d+$/, ''))?.[0];
}

/** A receipt also has what the student typed, which may be a link. An attempt without any submission remains a failure. */
export function withReceiptsSkipped(received: readonly Received[]): readonly Received[] {
  const submitted = new Set(received.filter(({ read }) => read.ok && read.value.type === 'submission').map(attemptOf));
  const marked = received.map((each): Received => {
    const attempt = attemptOf(each);
    const isReceipt = attempt !== undefined && each.source === `${attempt}.txt` && submitted.has(attempt);
    return isReceipt && isEmptyResult(each) ? { ...each, read: fail({ code: 'receipt' }), role: 'extra' } : each;
  });
  return withRepeatsSkipped(marked, (each) => {
    const attempt = attemptOf(each);
    const key = attempt && submissionKey(each);
    return key && `${key} ${attempt}`;
  });
}
