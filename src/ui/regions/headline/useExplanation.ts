/** The facts behind the headline at the playhead. */
import { useCallback } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { type Explanation, explain, explainVisit, type Frame, type PhaseVisit } from '../../../view/index.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useExampleCalls, useFrame, useRunState } from '../../core/hooks.ts';

export function useExplanation(standsAlone = false, visit?: PhaseVisit): Explanation {
  const exampleCalls = useExampleCalls();
  const isWithheld = !useDisclosure().outcomes;
  const isPlaying = useRunState((state) => state.playing);
  const select = useCallback(
    (frame: Frame) => {
      const usual = explain(frame, { isWithheld, standsAlone, exampleCalls, isPlaying });
      return visit === undefined || isWithheld ? usual : explainVisit(frame, visit, usual);
    },
    [isWithheld, standsAlone, exampleCalls, isPlaying, visit],
  );
  return useFrame(select, deepEqual);
}
