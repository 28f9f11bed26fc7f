/** The caption of the step at the playhead. */

import { formatHeadline, formatStep, type Messages } from '../../../i18n/index.ts';
import { type Explanation, resultOf } from '../../../view/index.ts';
import { currentStep } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { describeResult } from '../../core/format/describeCall.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { usePublishedFrame, useRun, useRunState } from '../../core/hooks.ts';

interface StepCaption {
  /** For the small line. Undefined if it would repeat the large one. */
  readonly text: string | undefined;
  /** The step's reason and result, for `userTextsOf`. */
  readonly facts: unknown;
}

/** Undefined between steps. @param shown the facts behind the large line, unless it is withheld */
export function useStepCaption(shown?: Explanation): StepCaption | undefined {
  const messages = useMessages();
  const run = useRun();
  const hasStepped = useRunState((state) => state.step !== undefined);
  const time = usePublishedFrame((frame) => (hasStepped && !run.state().playing ? frame.time : -1));
  const step = useRunState((state) => currentStep(state, time));
  if (step === undefined) return undefined;
  const { subject } = step;
  const caption = formatStep(messages, step, formatClock, (call) => describeResult(run.frame(), call, messages)?.full);
  const isRepeated = shown !== undefined && subject.type === 'event' && repeats(messages, shown, caption, subject.endedCall);
  return {
    text: isRepeated ? undefined : caption,
    facts: subject.type === 'event' && [subject.reason, resultOf(run.frame(), subject.endedCall ?? 0)],
  };
}

/** The large line rewords a call's result if it names the client, and the different calls of a lock share one sentence. */
function repeats(messages: Messages, shown: Explanation, caption: string, endedCall: number | undefined): boolean {
  if (shown.activity?.type === 'result' && shown.activity.result.call === endedCall) return true;
  return caption.includes(formatHeadline(messages, shown).statement);
}
