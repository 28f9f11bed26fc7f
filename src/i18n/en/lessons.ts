/** Messages of the lesson player and the lesson list. The lessons' own text is in `src/lessons/`. */
import { lazyGroup } from './lazyGroup.ts';

export const lessons = {
  list: 'Lessons',
  lead: 'Short lessons on a running cluster: predict what will happen, then watch it.',
  close: 'Close',
  minutes: (minutes: number) => `${minutes} min`,
  isDone: 'completed',
  isBegun: 'in progress',
  isMet: 'challenge solved',
  again: 'Start over',
  inClass: 'Teach in class mode',
  region: (number: number, title: string) => `Lesson ${number}: ${title}`,
  step: (step: number, steps: number) => `Step ${step} of ${steps}`,
  back: 'Back',
  next: 'Next',
  skip: 'Skip',
  through: 'Autoplay',
  stop: 'Stop autoplay',
  throughTitle: 'Advances automatically, with time to read',
  leave: 'Leave the lesson',
  choose: 'Choose an answer, then watch.',
  answers: 'Answers',
  expected: 'Your answer:',
  answer: (text: string) => `${text}:`,
  right: 'Correct.',
  wrong: 'Incorrect.',
  away: 'You are experimenting on a copy. The lesson is unchanged.',
  comeBack: 'Back to the lesson',
  ended: (title: string) => `You have finished “${title}”.`,
  challenge: 'Challenge:',
  tryIt: 'Try it',
  nextLesson: (title: string) => `Next: ${title}`,
  last: 'That was the last lesson. Explore the cluster on your own.',
};

export const lessonMessages = lazyGroup('lessons', lessons);
