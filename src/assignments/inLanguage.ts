/** Reduces an assignment to one language, which nearly halves its link. */
import type { Answer, BilingualText, Mark, MarkText, SavedRun } from '../runs/index.ts';
import type { Assignment, Item } from './model.ts';

export function inLanguage({ title, items }: Assignment, language: keyof BilingualText): Assignment {
  const one = (text: MarkText): string => (typeof text === 'string' ? text : text[language]);
  const both = (text: BilingualText): BilingualText => ({ en: text[language], zh: text[language] });
  const answer = ({ text, isRight, why }: Answer): Answer => ({ text: one(text), isRight, why: one(why) });
  const mark = (each: Mark): Mark => ({
    ...each,
    text: one(each.text),
    ...(each.type === 'question' && { answers: each.answers.map(answer) }),
  });
  const run = (each: SavedRun): SavedRun => ({ ...each, marks: each.marks.map(mark) });

  function item(each: Item): Item {
    if (each.type === 'question') return { ...each, text: one(each.text), answers: each.answers.map(answer) };
    if (each.type === 'lesson')
      return { ...each, title: both(each.title), look: each.look && both(each.look), scenes: each.scenes.map(run) };
    const { text, why, hints, missed } = each.challenge;
    const challenge = {
      ...each.challenge,
      text: both(text),
      why: why && both(why),
      hints: hints.map(both),
      missed: missed.map((miss) => ({ ...miss, text: both(miss.text) })),
      run: run(each.challenge.run),
    };
    return { ...each, title: both(each.title), story: each.story && both(each.story), challenge };
  }
  return { title, items: items.map(item) };
}
