/** Creates the lesson player and binds the lesson's header and step components to it. */
import type { ReactNode } from 'react';
import type { AppServices } from '../../core/appContext.tsx';
import { followStepViews } from './followStepViews.ts';
import { NextLesson } from './LessonEnd.tsx';
import { LessonHeader } from './LessonHeader.tsx';
import { createLessonPlayer, type LessonPlayer } from './lessonPlayer.ts';
import { StepContent } from './StepContent.tsx';
import { LessonPlayerContext } from './useLessonPlayer.ts';

export function bindLessonPlayer(app: AppServices): LessonPlayer {
  const leader: LessonPlayer = createLessonPlayer(app, {
    Head: () => (
      <LessonPlayerContext value={leader}>
        <LessonHeader />
      </LessonPlayerContext>
    ),
    Passed: () => (
      <LessonPlayerContext value={leader}>
        <NextLesson after={leader.store.getState().led?.lesson.id ?? ''} isMain />
      </LessonPlayerContext>
    ),
    Words: (given: { readonly page: string; readonly verbs: ReactNode }) => (
      <LessonPlayerContext value={leader}>
        <StepContent {...given} />
      </LessonPlayerContext>
    ),
  });
  followStepViews(app, leader.store);
  return leader;
}
