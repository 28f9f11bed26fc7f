/** Creates the lesson player and binds the lesson's header and step components to it. */
import type { ReactNode } from 'react';
import type { House } from '../frame/context.tsx';
import { createLeader, type Leader } from './guide.ts';
import { Head } from './Head.tsx';
import { StepWords } from './StepWords.tsx';
import { LeaderContext } from './useLed.ts';

export function leaderFor(app: House): Leader {
  const leader: Leader = createLeader(app, {
    Head: () => (
      <LeaderContext value={leader}>
        <Head />
      </LeaderContext>
    ),
    Words: (given: { readonly page: string; readonly verbs: ReactNode }) => (
      <LeaderContext value={leader}>
        <StepWords {...given} />
      </LeaderContext>
    ),
  });
  return leader;
}
