/** Creates the lesson player and binds the lesson's header and step components to it. */
import type { ReactNode } from 'react';
import type { House } from '../../core/appContext.tsx';
import { createLeader, type Leader } from './lessonPlayer.ts';
import { Head } from './LessonHeader.tsx';
import { StepWords } from './StepContent.tsx';
import { LeaderContext } from './useLessonPlayer.ts';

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
