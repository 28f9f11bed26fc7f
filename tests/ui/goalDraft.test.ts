/** The goal editor's form: its templates, its errors, and the rules that it makes. */
import { expect, it } from 'vitest';
import { ENGLISH } from '../../src/i18n/index.ts';
import {
  draftOf,
  type GoalDraft,
  inBothLanguages,
  newDraft,
  problemsOf,
  rulesOf,
  withGoal,
  withTemplate,
} from '../../src/ui/learn/challenge/editor/goalDraft.ts';
import { startAtPlayhead } from '../../src/ui/learn/challenge/editor/goalStart.ts';
import { templateOf, templatesFor } from '../../src/ui/learn/challenge/editor/goalTemplates.ts';
import { createSceneRun } from './inlineRun.ts';

const start = startAtPlayhead(createSceneRun('open'), undefined, ENGLISH);
const draft = newDraft(start);
const problems = (part: Partial<GoalDraft>) => Object.values(problemsOf({ ...draft, ...part }, start)).filter(Boolean);

it('fills in a valid goal that is not reached yet, for each template and value', () => {
  for (const id of templatesFor(start.frame))
    for (const value of [undefined, ...templateOf(id).choices(start.frame)])
      expect([id, problems(withTemplate(draft, start, id, value))]).toEqual([id, []]);
  expect(draft).toMatchObject({ goal: 'leader() == n2', text: { en: 'Make n2 the leader.' } });
  expect(withTemplate(draft, start, 'writeWithFailures').goal).toBe('count(n => true) <= 3 && answered() > 0');
});

it('keeps a typed task when the template changes', () => {
  expect(withTemplate({ ...draft, text: inBothLanguages('Mine'), hasOwnText: true }, start, 'term').text).toEqual(
    inBothLanguages('Mine'),
  );
});

it('names what is wrong, with a condition’s error in both languages', () => {
  expect(problems({ goal: 'leader() == n1', always: 'leaders() == 0', text: inBothLanguages(' '), seconds: '0' })).toEqual([
    'holdsAtStart',
    'missing',
    'failsAtStart',
    'badLimit',
  ]);
  expect(problems({ goal: 'leader（) == n2' })).toEqual([
    { at: 6, message: { en: '“（” (U+FF08) is not ASCII: write ( instead', zh: '“（”（U+FF08）不是半角字符，请改为 (' } },
  ]);
  expect(problems({ goal: 'leadr() == n2' })).toMatchObject([{ message: { zh: expect.stringContaining('是否想写 leader？') } }]);
});

it('edits a challenge without losing its translations, and drops its feedback with its goal', () => {
  const rules = {
    ...rulesOf({ ...draft, seconds: '９０', hints: { en: 'One\n\n Two ', zh: '一\n二' } }),
    missed: [{ when: 'true', text: inBothLanguages('No') }],
    draw: ['log'],
    hiddenActions: ['put'],
    manual: true,
    runbook: { clues: [], steps: [{ text: inBothLanguages('Stop n1') }] },
  } as const;
  expect(rules).toMatchObject({ limit: 90_000_000, hints: [{ zh: '一' }, { en: 'Two', zh: '二' }] });
  expect(rulesOf(draftOf(rules))).toEqual(rules);
  const { missed, hiddenActions, runbook, draw, manual } = rulesOf(withGoal(draftOf(rules), 'leader() == n3'));
  expect([missed, hiddenActions, runbook, draw, manual]).toEqual([[], undefined, undefined, ['log'], true]);
});
