/** Messages of multiple-choice questions, wherever they are asked. */

export const questions = {
  answers: 'Answers',
  chooseAll: 'Choose all that apply',
  submit: 'Submit answer',
  submitted: 'Answer recorded',
  /** Precedes the answer's explanation. */
  answer: (text: string) => text + (text.includes(': ') ? '.' : ':'),
  verdict: (isRight: boolean): string => (isRight ? 'Correct.' : 'Incorrect.'),
  /** Follows the option's text. */
  optionVerdict: (isRight: boolean): string => (isRight ? ' (right answer)' : ' (wrong answer)'),
};
