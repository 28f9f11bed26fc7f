/** The caption of the step at the playhead. */

import { formatStep } from '../../../i18n/index.ts';
import { resultOf } from '../../../view/index.ts';
import { currentStep } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { describeResult } from '../../core/format/describeCall.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { usePublishedFrame, useRun, useRunState } from '../../core/hooks.ts';

/** Undefined between steps. `facts` are the step's reason and result, for `userTextsOf`. */
export function useStepCaption(): { readonly text: string; readonly facts: unknown } | undefined {
  const messages = useMessages();
  const run = useRun();
  const hasStepped = useRunState((state) => state.step !== undefined);
  const time = usePublishedFrame((frame) => (hasStepped && !run.state().playing ? frame.time : -1));
  const step = useRunState((state) => currentStep(state, time));
  const nameOf = (member: number) => run.publishedFrame().members[member - 1]?.name ?? `n${member}`;
  if (step === undefined) return undefined;
  const { subject } = step;
  return {
    text: formatStep(messages, step, nameOf, formatClock, (call) => describeResult(run.frame(), call, messages)?.full),
    facts: subject.type === 'event' && [subject.reason, resultOf(run.frame(), subject.endedCall ?? 0)],
  };
}
