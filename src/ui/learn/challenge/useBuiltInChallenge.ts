/** Finds the built-in challenge that the current run holds. */

import { useEffect, useState } from 'react';
import type { Challenge } from '../../../lessons/index.ts';
import { useApp } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { type ChallengeEntry, challengesNamedBy, findChallenge } from './builtInChallenges.ts';

/** Also undefined in homework, which offers neither solutions nor other challenges. */
export function useBuiltInChallenge(challenge: Challenge | undefined): ChallengeEntry | undefined {
  const isInAssignment = useStore(useApp().runs, (state) => state.isInAssignment);
  return useRecognizedChallenge(isInAssignment ? undefined : challenge);
}

/** Undefined until it has loaded, and for a challenge that is not built in. */
export function useRecognizedChallenge(challenge: Challenge | undefined): ChallengeEntry | undefined {
  const { runs } = useApp();
  const [found, setFound] = useState<{ readonly challenge: Challenge; readonly builtIn: ChallengeEntry | undefined }>();
  useEffect(() => {
    if (challenge === undefined) return;
    const { run } = runs.getState();
    void findChallenge(run, challengesNamedBy(run)).then((builtIn) => setFound({ challenge, builtIn }));
  }, [challenge, runs]);
  return found?.challenge === challenge ? found?.builtIn : undefined;
}
