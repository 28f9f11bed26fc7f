/** The caption of the step at the playhead. Its sentences are lazy-loaded with the first step. */
import { useEffect, useState } from 'react';
import { currentStep } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useFrame, useRun, useRunState } from '../../core/hooks.ts';

/** Undefined between steps, and if the chunk fails to load. */
export function useStepCaption(): string | undefined {
  const messages = useMessages();
  const run = useRun();
  const hasStepped = useRunState((state) => state.step !== undefined);
  const time = useFrame((frame) => (hasStepped && !run.state().playing ? frame.time : -1));
  const step = useRunState((state) => currentStep(state, time));
  const [chunk, setChunk] = useState<typeof import('./stepCaptionChunk.ts')>();
  useEffect(() => {
    if (hasStepped) import('./stepCaptionChunk.ts').then(setChunk, () => undefined);
  }, [hasStepped]);
  const nameOf = (member: number) => run.publishedFrame().members[member - 1]?.name ?? `n${member}`;
  return step && chunk?.formatStep(messages, step, nameOf, formatClock);
}
