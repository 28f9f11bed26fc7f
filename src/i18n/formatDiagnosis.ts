/** Formats the diagnosis of a request without a response: where it is, the obstacle or the active faults, and the advice. */
import { memberName } from '../base/index.ts';
import type { Diagnosis, Remedy } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { formatAction } from './formatAction.ts';

/**
 * Empty if nothing is known.
 *
 * @param isPast for the scrollback, which must stay true after the cluster changes
 * @param outcome a sentence on what became of the request, which each language places first or last
 */
export function formatDiagnosis(messages: Messages, diagnosis: Diagnosis, isPast: boolean, outcome = ''): string {
  const { diagnoses } = messages;
  const { member, request, obstacle, faults } = diagnosis;
  const causes = [
    request && diagnoses.request(request, isPast),
    obstacle && diagnoses.obstacle(member, obstacle, isPast, request),
    faults.length > 0 && diagnoses.faults(diagnosis, isPast),
  ];
  const cause = causes.filter(Boolean).join(diagnoses.sentenceSeparator);
  const sentences = diagnoses.order(cause, formatAdvice(messages, diagnosis, isPast), outcome);
  return sentences.filter(Boolean).join(diagnoses.sentenceSeparator);
}

function formatAdvice(messages: Messages, { member, advice, hasRejoined }: Diagnosis, isPast: boolean): string {
  const { diagnoses } = messages;
  const [first] = advice;
  if (first === undefined) return '';
  const needsOnlyRetry = first.remedy === undefined && first.retryAt === undefined;
  if (needsOnlyRetry && isPast && hasRejoined && first.isAtOnce) return diagnoses.rejoined(member);
  if (needsOnlyRetry) return diagnoses.retry(member, first.isAtOnce, isPast);
  const options = advice.map(({ remedy, retryAt }) => describeSteps(messages, remedy, retryAt));
  return describeOptions(messages, options, isPast);
}

/** The sentence that advises any one of these remedies; '' if there is none. */
export function formatRemedies(messages: Messages, remedies: readonly Remedy[]): string {
  const options = remedies.map((remedy) => describeSteps(messages, remedy, undefined));
  return options.length === 0 ? '' : describeOptions(messages, options, false);
}

/** Different remedies can have the same words, as the healing of two partitions has. */
function describeOptions({ diagnoses }: Messages, options: readonly string[], isPast: boolean): string {
  return diagnoses.advice([...new Set(options)], isPast);
}

function describeSteps(messages: Messages, remedy: Remedy | undefined, retryAt: string | undefined): string {
  const { diagnoses } = messages;
  const { starts = [], faults = [], isMinimal = true } = remedy ?? {};
  const repairs = faults.map((fault) =>
    diagnoses.repair(fault.is, fault.members.map(memberName), formatAction(messages, fault).active, faults),
  );
  return diagnoses.allSteps([...starts.map(diagnoses.starts), ...new Set(repairs)], isMinimal, retryAt);
}
