/** Formats the diagnosis of a request without a response: where it is, the obstacle or the active faults, and the advice. */
import type { ActionDescription, Advice, Diagnosis } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { formatAction } from './formatAction.ts';

/** Further faults are only counted. */
const MAX_NAMED_FAULTS = 4;

/**
 * Empty if nothing is known.
 *
 * @param isPast for the scrollback, which must stay true after the cluster changes
 */
export function formatDiagnosis(
  messages: Messages,
  { member, request, obstacle, advice, faults }: Diagnosis,
  isPast: boolean,
): string {
  const { diagnoses } = messages;
  const named = faults.slice(0, MAX_NAMED_FAULTS).map((fault) => describeFault(messages, fault));
  return [
    request && diagnoses.request(request, isPast),
    obstacle && diagnoses.obstacle(member, obstacle, isPast),
    named.length === 0 ? undefined : diagnoses.faults(named, faults.length - named.length, isPast),
    formatAdvice(messages, member, advice, isPast),
  ]
    .filter((sentence) => sentence !== undefined)
    .join(diagnoses.sentenceSeparator);
}

function formatAdvice(messages: Messages, member: string, advice: readonly Advice[], isPast: boolean): string | undefined {
  const { diagnoses } = messages;
  const [first] = advice;
  if (first === undefined) return undefined;
  if (first.repairs.length === 0 && first.retryAt === undefined) return diagnoses.retry(member, first.isAtOnce, isPast);
  const options = advice.flatMap((option) => {
    // Members of which any one may be started, or resumed, are listed after one verb.
    const sameVerb = advice.filter(
      (other) => other === option || (verbOf(option) !== undefined && verbOf(other) === verbOf(option)),
    );
    if (sameVerb[0] !== option) return [];
    const steps = option.repairs.map((fault, i) => {
      const names = sameVerb.flatMap(({ repairs }) => repairs[i]?.members.map(nameOf) ?? []);
      return diagnoses.repair(fault.is, names, describeFault(messages, fault));
    });
    return diagnoses.allSteps([...new Set(steps)], option.retryAt);
  });
  return diagnoses.advice(options, isPast);
}

function describeFault(messages: Messages, fault: ActionDescription): string {
  return formatAction(messages, fault, nameOf).active;
}

function verbOf({ repairs: [only, another] }: Advice): ActionDescription['is'] | undefined {
  return another === undefined && (only?.is === 'stop' || only?.is === 'pause') ? only.is : undefined;
}

function nameOf(ordinal: number): string {
  return `n${ordinal}`;
}
