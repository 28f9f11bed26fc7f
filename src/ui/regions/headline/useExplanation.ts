/** The facts behind the headline at the playhead. */
import { useCallback } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { type Explanation, explain, type Frame } from '../../../view/index.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useExampleCalls, useFrame } from '../../core/hooks.ts';

export function useExplanation(standsAlone = false): Explanation {
  const exampleCalls = useExampleCalls();
  const isWithheld = !useDisclosure().outcomes;
  const select = useCallback(
    (frame: Frame) => explain(frame, { isWithheld, standsAlone, exampleCalls }),
    [isWithheld, standsAlone, exampleCalls],
  );
  return useFrame(select, deepEqual);
}
