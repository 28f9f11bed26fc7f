/** The headline's lines at a step. */

import { formatHeadline, formatResultLines, formatStep, type HeadlineTexts } from '../../../i18n/index.ts';
import { type Explanation, type PlaybackStep, resultOf } from '../../../view/index.ts';
import { userTextsOf } from '../../components/UserText.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useRun } from '../../core/hooks.ts';
import { useStep } from '../../core/useStep.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';

export interface StepStatus extends HeadlineTexts {
  readonly step: PlaybackStep;
  readonly userTexts: readonly string[];
}

/** Undefined between steps, and where the story's lines already describe the step. */
export function useStepStatus(story: Explanation): StepStatus | undefined {
  const messages = useMessages();
  const run = useRun();
  const step = useStep();
  const isSimple = !useDrawn().card;
  const isNeutral = !useDisclosure().switches;
  if (step === undefined || isToldBy(story, step)) return undefined;
  const event = step.subject.type === 'event' ? step.subject : undefined;
  const result = resultOf(run.frame(), event?.endedCall ?? 0);
  const lines = formatStep(messages, step, {
    clock: formatClock,
    resultOf: (call) => (call === result?.call ? formatResultLines(messages, result) : undefined),
    consequence: formatHeadline(messages, story, isSimple).statement,
    isSimple,
    isNeutral,
  });
  return { ...lines, step, userTexts: userTextsOf([story, event?.reason, result]) };
}

/** The story words a request's result with its client, and a fault with the links that it has changed. */
function isToldBy({ activity }: Explanation, { subject }: PlaybackStep): boolean {
  if (subject.type !== 'event') return false;
  if (activity?.type === 'result') return activity.result.call === subject.endedCall;
  return activity?.type === 'fault' && subject.reason.type === 'action' && subject.reason.action.is === activity.fault.is;
}
