/** Finds what the stops of a lesson name. Unlike the page, it also counts the things that do not exist yet at a stop. */
import type { Lesson } from '../../src/lessons/types.ts';
import type { MarkText } from '../../src/runs/index.ts';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { keysPutBy } from '../../src/ui/learn/lessons/storeNeeds.ts';
import { findMentions } from '../../src/ui/regions/annotations/findMentions.ts';

export function mentionsByStop(lesson: Lesson, language: 'en' | 'zh') {
  const localize = (text: MarkText = '') => (typeof text === 'string' ? text : (text[language] ?? ''));
  return stepsOf(lesson).map((step) => {
    if (step.type === 'end') return [];
    const { journal = [], clients = [] } = lesson.scenes[step.scene] ?? {};
    const text = localize(step.type === 'explain' ? step.mark.answers.find(({ isRight }) => isRight)?.why : step.mark.text);
    return findMentions(text, {
      memberCount: 9,
      lastIndex: Infinity,
      keys: [...new Set(journal.flatMap(({ action }) => (action.type === 'call' ? keysPutBy(action.request) : [])))],
      clients: clients.map(({ client, name }) => ({ client, name: localize(name) })),
    }).map(({ start, end, targets }) => ({ words: text.slice(start, end).replaceAll('`', ''), targets }));
  });
}
