/** Reduces an assignment to one language, which nearly halves its link. */
import type { BilingualText, ButtonStop, Mark, MarkText, QuestionOption, Runbook, SavedRun } from '../runs/index.ts';
import type { Assignment, Item } from './model.ts';

export function inLanguage({ title, items }: Assignment, language: keyof BilingualText): Assignment {
  const pickText = (text: MarkText): string => (typeof text === 'string' ? text : text[language]);
  const pickForBothLanguages = (text: BilingualText): BilingualText => ({ en: text[language], zh: text[language] });
  const answer = ({ text, isRight, why }: QuestionOption): QuestionOption => ({
    text: pickText(text),
    isRight,
    why: pickText(why),
  });
  const button = (stop: ButtonStop) => stop.button !== undefined && { button: pickText(stop.button) };
  const mark = (each: Mark): Mark => ({
    ...each,
    text: pickText(each.text),
    ...button(each),
    ...(each.type === 'question' && {
      answers: each.answers.map(answer),
      ...(each.reveal && { reveal: { ...each.reveal, ...button(each.reveal) } }),
    }),
  });
  const run = (each: SavedRun): SavedRun => ({
    ...each,
    marks: each.marks.map(mark),
    ...(each.clients && { clients: each.clients.map(({ client, name }) => ({ client, name: pickText(name) })) }),
  });
  const runbook = (each: Runbook): Runbook => ({
    ...each,
    clues: each.clues.map(pickForBothLanguages),
    steps: each.steps.map((step) => ({
      ...step,
      text: pickForBothLanguages(step.text),
      ...(step.warning && { warning: pickForBothLanguages(step.warning) }),
    })),
  });

  function item(each: Item): Item {
    if (each.type === 'practice') return each;
    if (each.type === 'question') return { ...each, text: pickText(each.text), answers: each.answers.map(answer) };
    if (each.type === 'lesson')
      return {
        ...each,
        title: pickForBothLanguages(each.title),
        look: each.look && pickForBothLanguages(each.look),
        ...(each.summary && { summary: pickForBothLanguages(each.summary) }),
        ...(each.try && { try: each.try.map((task) => ({ ...task, ...pickForBothLanguages(task) })) }),
        scenes: each.scenes.map(run),
      };
    const { text, why, hints, missed } = each.challenge;
    const challenge = {
      ...each.challenge,
      text: pickForBothLanguages(text),
      why: why && pickForBothLanguages(why),
      hints: hints.map(pickForBothLanguages),
      missed: missed.map((miss) => ({ ...miss, text: pickForBothLanguages(miss.text) })),
      ...(each.challenge.runbook && { runbook: runbook(each.challenge.runbook) }),
      run: run(each.challenge.run),
    };
    return { ...each, title: pickForBothLanguages(each.title), story: each.story && pickForBothLanguages(each.story), challenge };
  }
  return { title, items: items.map(item) };
}
