/** The facts behind the headline at the playhead. */
import { useCallback } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { type Explanation, explain, type Frame } from '../../../view/index.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useExampleCalls, useFrame, useRunState } from '../../core/hooks.ts';

export function useExplanation(standsAlone = false): Explanation {
  const exampleCalls = useExampleCalls();
  const isWithheld = !useDisclosure().outcomes;
  const isPlaying = useRunState((state) => state.playing);
  const select = useCallback(
    (frame: Frame) => explain(frame, { isWithheld, standsAlone, exampleCalls, isPlaying }),
    [isWithheld, standsAlone, exampleCalls, isPlaying],
  );
  return useFrame(select, deepEqual);
}
