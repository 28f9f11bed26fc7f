/** Names an item, and words a student's progress in it. It never says whether an answer was right. */
import type { Item } from '../../../assignments/index.ts';
import { formatItemTitle, type Language, type Messages } from '../../../i18n/index.ts';
import { answeredCount, type ItemProgress, statusOf } from './progress.ts';

/** Its type and its title. The title of a practice item names its type. */
export function describeItem(messages: Messages, item: Item, language: Language): string {
  return (item.type === 'practice' ? '' : messages.assignments.types[item.type]) + formatItemTitle(messages, item, language);
}

export function describeProgress(texts: Messages['assignments'], item: Item, progress: ItemProgress): string {
  const status = statusOf(item, progress);
  if (item.type === 'challenge') return texts.challengeStatus[status];
  const total = progress.answers.length;
  return total === 0 ? texts.lessonStatus[status] : texts.answeredCount(answeredCount(progress), total);
}
