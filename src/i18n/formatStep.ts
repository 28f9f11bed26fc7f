/** The caption of a step: one sentence of the shared explanations. */
import type { PlaybackStep, StepSubject } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { explainUse } from './formatRule.ts';
import { formatWhy } from './formatWhy.ts';

/**
 * A step that repeats the one before, such as another timeout of an isolated member, begins with its time.
 *
 * @param clock formats a virtual time, ending with its milliseconds
 * @param resultOf the sentence of a call's result, if it has one
 */
export function formatStep(
  messages: Messages,
  step: PlaybackStep,
  clock: (time: number) => string,
  resultOf?: (call: number) => string | undefined,
): string {
  const texts = messages.why;
  const { name, summary } = formatWhy(messages, clock);
  function sentenceOf(subject: StepSubject): string {
    if (subject.type === 'event') return resultOf?.(subject.endedCall ?? 0) ?? summary(subject.reason);
    const { members, use, received } = subject;
    const { full } = explainUse(messages, members, use, name);
    // A sentence that names the sender already says what has arrived.
    if (received === undefined || full.includes(name(received.from))) return full;
    return texts.onMessage(name(received.from), received.message, full);
  }
  const { at, subject, previous } = step;
  const sentence = sentenceOf(subject);
  if (previous === undefined || sentenceOf(previous.subject) !== sentence) return sentence;
  const microseconds = clock(at) === clock(previous.at) ? `${at % 1_000}`.padStart(3, '0') : '';
  return texts.asOf(clock(at) + microseconds, sentence);
}
