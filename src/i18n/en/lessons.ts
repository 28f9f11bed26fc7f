/** Messages of the lesson player. The lessons' own text is in `src/lessons/`. */

export const lessons = {
  region: (number: number, title: string) => `Lesson ${number}: ${title}`,
  step: (step: number, steps: number) => `Step ${step} of ${steps}`,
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
  experimenting: 'You are experimenting on a copy. The lesson is unchanged.',
  backToLesson: 'Back to the lesson',
  ended: (title: string) => `You have finished “${title}”.`,
  challenge: 'Challenge:',
  tryIt: 'Try it',
  nextLesson: (title: string) => `Next: ${title}`,
  last: 'That was the last lesson on this path. Open Learn for other paths, exercises and drills.',
};
