/** Finds the built-in challenge that the current run holds. */

import { useEffect, useState } from 'react';
import type { Challenge } from '../../../lessons/index.ts';
import { useApp } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { type ChallengeEntry, challengesNamedBy, findChallenge } from './builtInChallenges.ts';

/** Undefined until it has loaded, for any other challenge, and in homework, which offers neither solutions nor other challenges. */
export function useBuiltInChallenge(challenge: Challenge | undefined): ChallengeEntry | undefined {
  const { runs } = useApp();
  const isInAssignment = useStore(runs, (state) => state.isInAssignment);
  const [found, setFound] = useState<{ readonly challenge: Challenge; readonly builtIn: ChallengeEntry | undefined }>();
  useEffect(() => {
    if (challenge === undefined || isInAssignment) return;
    const { run } = runs.getState();
    void findChallenge(run, challengesNamedBy(run)).then((builtIn) => setFound({ challenge, builtIn }));
  }, [challenge, isInAssignment, runs]);
  return found?.challenge === challenge && !isInAssignment ? found?.builtIn : undefined;
}
