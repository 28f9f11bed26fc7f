/** Formats the diagnosis of a request without a response: where it is, the obstacle or the active faults, and the advice. */
import { memberName } from '../base/index.ts';
import type { ActionDescription, Diagnosis, Remedy } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { formatAction } from './formatAction.ts';

/** Further faults are only counted. */
const MAX_NAMED_FAULTS = 4;

/**
 * Empty if nothing is known.
 *
 * @param isPast for the scrollback, which must stay true after the cluster changes
 */
export function formatDiagnosis(messages: Messages, diagnosis: Diagnosis, isPast: boolean): string {
  const { diagnoses } = messages;
  const { member, request, obstacle, faults } = diagnosis;
  const named = faults.slice(0, MAX_NAMED_FAULTS).map((fault) => describeFault(messages, fault));
  const sentences = [
    request && diagnoses.request(request, isPast),
    obstacle && diagnoses.obstacle(member, obstacle, isPast),
    named.length === 0 ? undefined : diagnoses.faults(named, faults.length - named.length, isPast),
    formatAdvice(messages, diagnosis, isPast),
  ];
  return sentences.filter((sentence) => sentence !== undefined).join(diagnoses.sentenceSeparator);
}

function formatAdvice(messages: Messages, { member, advice, hasRejoined }: Diagnosis, isPast: boolean): string | undefined {
  const { diagnoses } = messages;
  const [first] = advice;
  if (first === undefined) return undefined;
  const needsOnlyRetry = first.remedy === undefined && first.retryAt === undefined;
  if (needsOnlyRetry && isPast && hasRejoined && first.isAtOnce) return diagnoses.rejoined(member);
  if (needsOnlyRetry) return diagnoses.retry(member, first.isAtOnce, isPast);
  return diagnoses.advice(
    advice.map(({ remedy, retryAt }) => describeSteps(messages, remedy, retryAt)),
    isPast,
  );
}

/** The sentence that advises any one of these remedies; '' if there is none. */
export function formatRemedies(messages: Messages, remedies: readonly Remedy[]): string {
  const options = remedies.map((remedy) => describeSteps(messages, remedy, undefined));
  return options.length === 0 ? '' : messages.diagnoses.advice(options, false);
}

function describeSteps(messages: Messages, remedy: Remedy | undefined, retryAt: string | undefined): string {
  const { diagnoses } = messages;
  const { starts = [], faults = [], isMinimal = true } = remedy ?? {};
  const repairs = faults.map((fault) => diagnoses.repair(fault.is, fault.members.map(memberName), describeFault(messages, fault)));
  return diagnoses.allSteps([...starts.map(diagnoses.starts), ...new Set(repairs)], isMinimal, retryAt);
}

function describeFault(messages: Messages, fault: ActionDescription): string {
  return formatAction(messages, fault).active;
}
