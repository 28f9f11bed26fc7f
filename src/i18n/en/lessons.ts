/** Messages of the lesson player. The lessons' own text is in `src/lessons/`. */
import { plural } from './lists.ts';

export const lessons = {
  region: (title: string) => `Lesson: ${title}`,
  step: (step: number, steps: number) => `Step ${step} of ${steps}`,
  section: (number: number, title: string) => `Part ${number}: ${title}`,
  continueAt: (step: number) => `Continue at step ${step}`,
  back: 'Back',
  next: 'Next',
  skip: 'Skip',
  autoplay: 'Autoplay',
  stop: 'Stop autoplay',
  autoplayTitle: 'Advances automatically, with time to read',
  leave: 'Leave the lesson',
  choose: 'Choose an answer, then watch.',
  firstCounts: 'Your first answer counts. Choose, then watch.',
  recorded: (letter: string) => `Your answer ${letter} has been recorded.`,
  expected: 'Your answer:',
  updated: 'This lesson has been updated. Your run is from its earlier version.',
  experimenting: 'The cluster is yours to try things on. The lesson is unchanged.',
  takeOver: 'Try it yourself',
  backToLesson: 'Back to the lesson',
  ended: (title: string) => `You have finished “${title}”${/[.?!]$/.test(title) ? '' : '.'}`,
  ungradedTasks: 'Try it, if you like. This is not graded.',
  tasks: (done: number, count: number) => `Your turn: ${done} of ${plural(count, 'task')} done`,
  score({ rightCount, answeredCount, questionCount }: Record<'rightCount' | 'answeredCount' | 'questionCount', number>): string {
    if (answeredCount === 0) return 'You have not answered a question yet.';
    const unanswered = answeredCount < questionCount ? `, with ${questionCount - answeredCount} unanswered` : '';
    return `You got ${rightCount} of ${plural(questionCount, 'question')} right${unanswered}.`;
  },
  review: (count: number): string => (count === 1 ? 'Review question' : 'Review questions'),
  reviewQuestion: (number: number) => `Review question ${number}`,
  backToResult: 'Back to your result',
  practise: 'Practice exercises',
  explore: 'Explore this cluster',
  tryIt: 'Try the challenge',
  choosePath: 'Choose what to learn next:',
  nextLesson: (title: string) => `Next: ${title}`,
  last: 'That was the last lesson on this path. Open Learn for other paths, exercises and drills.',
};
