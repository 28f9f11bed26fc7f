/** Words a student's progress in one item. It never says whether an answer was right. */
import type { Item } from '../../../assignments/index.ts';
import type { assignmentMessages } from '../../../i18n/index.ts';
import { answeredCount, type ItemProgress, statusOf } from './progress.ts';

export function describeProgress(texts: ReturnType<typeof assignmentMessages>, item: Item, progress: ItemProgress): string {
  const status = statusOf(item, progress);
  if (item.type === 'challenge') return texts.challengeStatus[status];
  const total = progress.answers.length;
  return total === 0 ? texts.lessonStatus[status] : texts.answeredCount(answeredCount(progress), total);
}
