/** The goal editor's form: its values as typed, their errors, and their conversion to and from a challenge's rules. Pure. */
import {
  type BilingualText,
  type ConditionError,
  compileGoal,
  environmentOf,
  holds,
  type RunPoint,
} from '../../../../lessons/index.ts';
import {
  ACTION_KINDS,
  type ChallengeRules,
  DEFAULT_ACTION_KINDS,
  DEFAULT_CHALLENGE_LIMIT,
  MAX_CHALLENGE_LIMIT,
  MAX_HINTS,
} from '../../../../workers/index.ts';
import { parseWholeNumber } from '../../../core/format/parseWholeNumber.ts';
import { type TemplateId, templateOf, templatesFor } from './goalTemplates.ts';

const SECOND = 1_000_000;
export const MAX_SECONDS = MAX_CHALLENGE_LIMIT / SECOND;

/** A text that is typed replaces both languages. One from a template or a file keeps its translation until then. */
export interface GoalDraft extends Omit<ChallengeRules, 'story' | 'always' | 'why' | 'hints' | 'limit'> {
  /** Undefined: the goal was typed. */
  readonly template: { readonly id: TemplateId; readonly value: number } | undefined;
  /** The task was typed, so a template does not replace it. */
  readonly hasOwnText: boolean;
  readonly always: string;
  readonly why: BilingualText;
  /** One per line. */
  readonly hints: BilingualText;
  readonly seconds: string;
}

export function inBothLanguages(text: string): BilingualText {
  return { en: text, zh: text };
}

export function newDraft(start: RunPoint): GoalDraft {
  const empty = inBothLanguages('');
  const blank = { text: empty, goal: '', allowed: DEFAULT_ACTION_KINDS, limit: DEFAULT_CHALLENGE_LIMIT, hints: [], missed: [] };
  return withTemplate({ ...draftOf(blank), hasOwnText: false }, start, templatesFor(start.frame)[0] ?? 'repair');
}

export function draftOf({
  text,
  show,
  draw,
  hiddenActions,
  manual,
  runbook,
  goal,
  always = '',
  impossibleAfter,
  allowed,
  limit,
  why,
  hints,
  missed,
}: ChallengeRules): GoalDraft {
  const lines = (language: keyof BilingualText) => hints.map((hint) => hint[language].replace(/\s*\n\s*/g, ' ')).join('\n');
  return {
    template: undefined,
    hasOwnText: true,
    text,
    show,
    draw,
    hiddenActions,
    manual,
    runbook,
    goal,
    always,
    impossibleAfter,
    allowed,
    missed,
    why: why ?? inBothLanguages(''),
    hints: { en: lines('en'), zh: lines('zh') },
    seconds: String(Math.ceil(limit / SECOND)),
  };
}

/** The feedback, runbook, `hiddenActions` and `impossibleAfter` of a loaded challenge belong to its goal, and go with it. */
export function withGoal(draft: GoalDraft, goal: string): GoalDraft {
  return {
    ...draft,
    goal,
    template: undefined,
    hiddenActions: undefined,
    impossibleAfter: undefined,
    runbook: undefined,
    missed: [],
  };
}

/** @param chosen by default the template's first value */
export function withTemplate(draft: GoalDraft, { frame }: RunPoint, id: TemplateId, chosen?: number): GoalDraft {
  const template = templateOf(id);
  const value = chosen ?? template.choices(frame)[0] ?? 0;
  return {
    ...withGoal(draft, template.goal(value, frame)),
    template: { id, value },
    text: draft.hasOwnText ? draft.text : template.text(value),
    allowed: draft.template?.id === id ? draft.allowed : template.allowed,
  };
}

export type GoalProblem = ConditionError | 'missing' | 'holdsAtStart' | 'failsAtStart' | 'badLimit' | 'tooManyHints';
export type Problems = Readonly<Record<'goal' | 'text' | 'always' | 'seconds' | 'hints', GoalProblem | undefined>>;

export function problemsOf(draft: GoalDraft, start: RunPoint): Problems {
  const check = (text: string, expected: boolean, problem: GoalProblem) => {
    const compiled = compileGoal(text);
    if (!compiled.ok) return compiled.error;
    return holds(compiled.value, environmentOf(start)) === expected ? undefined : problem;
  };
  return {
    goal: draft.goal.trim() === '' ? 'missing' : check(draft.goal, false, 'holdsAtStart'),
    text: draft.text.en.trim() === '' ? 'missing' : undefined,
    always: draft.always.trim() === '' ? undefined : check(draft.always, true, 'failsAtStart'),
    seconds: parseWholeNumber(draft.seconds, 1, MAX_SECONDS) === undefined ? 'badLimit' : undefined,
    hints: linesOf(draft.hints.en).length > MAX_HINTS ? 'tooManyHints' : undefined,
  };
}

/** @param draft has no problems */
export function rulesOf({
  text,
  show,
  draw,
  hiddenActions,
  manual,
  runbook,
  goal,
  always,
  impossibleAfter,
  allowed,
  missed,
  why,
  hints,
  seconds,
}: GoalDraft): ChallengeRules {
  const chinese = linesOf(hints.zh);
  return {
    text,
    ...(why.en.trim() !== '' && { why }),
    ...(show !== undefined && { show }),
    ...(draw !== undefined && { draw }),
    ...(hiddenActions !== undefined && { hiddenActions }),
    ...(manual !== undefined && { manual }),
    ...(runbook !== undefined && { runbook }),
    goal: goal.trim(),
    ...(always.trim() !== '' && { always: always.trim() }),
    ...(impossibleAfter !== undefined && { impossibleAfter }),
    allowed: ACTION_KINDS.filter((kind) => allowed.includes(kind)),
    limit: (parseWholeNumber(seconds, 1, MAX_SECONDS) ?? MAX_SECONDS) * SECOND,
    hints: linesOf(hints.en).map((en, i) => ({ en, zh: chinese[i] ?? en })),
    missed,
  };
}

function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim() || []);
}
