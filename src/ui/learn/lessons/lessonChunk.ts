/** The lazy-loaded part of the lessons. */
export { LessonHeader } from './LessonHeader.tsx';
export { lessonPlayerOf } from './lessonPlayer.ts';
export { StepContent } from './StepContent.tsx';
