/** Chinese messages of multiple-choice questions. */
import type { questions as english } from '../en/questions.ts';

export const questions: typeof english = {
  answers: '选项',
  chooseAll: '多选题：选出所有正确选项',
  submit: '确认答案',
  submitted: '已记录答案',
  answer: (text) => text + (text.includes('：') ? '。' : '：'),
  verdict: (isRight) => (isRight ? '回答正确。' : '回答错误。'),
  optionVerdict: (isRight) => (isRight ? '（正确选项）' : '（错误选项）'),
};
