/** The lazy-loaded part of the lessons. */
export { LessonHeader, LessonTitle } from './LessonHeader.tsx';
export { LessonNavigation } from './LessonNavigation.tsx';
export { lessonPlayerOf } from './lessonPlayer.ts';
export { StepContent } from './StepContent.tsx';
