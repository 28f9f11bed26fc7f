/** Answers the three questions about a figure: can its logs occur, who can win an election, and which entries are safe. */
import { findBrokenRule, firstCellsOf } from './brokenRules.ts';
import { candidaciesOf, lastTerm } from './elections.ts';
import { type HistorySearchOptions, searchHistory } from './historySearch.ts';
import { safetyOf } from './safety.ts';
import { type BrokenRule, type Figure, type FigureVerdict, hasUnknownLog, type TermStep } from './types.ts';

/** About two seconds. Steps are counted, not timed, so that every machine gives the same verdict. */
const MAX_STEPS = 5_000_000;

/** Histories with up to this many extra leaders are tried before the complete search. */
const FEW_LEADERS = 2;

interface Decision {
  readonly history?: readonly TermStep[];
  readonly rule?: BrokenRule;
}

export function analyzeFigure(figure: Figure): FigureVerdict {
  const { logs } = figure;
  const broken = findBrokenRule(figure);
  if (broken !== undefined) return { possible: false, rule: broken };
  const term = figure.term ?? Math.max(0, ...logs.map(lastTerm));
  const allowsLaterTerms = figure.term === undefined;
  const budget = { steps: allowsLaterTerms ? MAX_STEPS / 3 : MAX_STEPS };
  const ruleByTerm = findBrokenRule({ logs, term });
  const byTerm: Decision = ruleByTerm === undefined ? decide(figure, term, budget) : { rule: ruleByTerm };
  const triesLaterTerms = allowsLaterTerms && byTerm.history === undefined;
  const { history, rule } = triesLaterTerms
    ? decide(figure, Number.POSITIVE_INFINITY, { steps: budget.steps + (MAX_STEPS * 2) / 3 })
    : byTerm;
  if (history === undefined) return rule === undefined ? { possible: undefined } : { possible: false, rule };
  const occurrence = { possible: true, history, needsLaterTerm: byTerm.rule !== undefined } as const;
  if (hasUnknownLog(figure)) return occurrence;
  return {
    ...occurrence,
    candidacies: candidaciesOf(logs),
    safety: safetyOf(logs, Math.max(term, history.at(-1)?.term ?? 0)),
  };
}

/** Searches for a history that ends by a term, with as few leaders as it can. Takes its steps from the budget. */
function decide(figure: Figure, term: number, budget: { steps: number }): Decision {
  const search = (lostEntries: HistorySearchOptions['lostEntries'], extraLeaders: number, share: number) => {
    const result = searchHistory(figure, { lastTerm: term, lostEntries, extraLeaders, maxSteps: budget.steps * share });
    budget.steps -= result.steps;
    return result;
  };
  for (let leaders = 0; leaders <= FEW_LEADERS; leaders++) {
    const result = search('none', leaders, 1 / 6);
    if (result.type === 'found') return { history: result.history() };
    if (result.type === 'exhausted' && !result.neededMoreLeaders) break;
  }
  const complete = search('any', Number.POSITIVE_INFINITY, 2 / 3);
  if (complete.type === 'exhausted') {
    const { unelected } = complete;
    if (unelected === undefined) return { rule: { type: 'noHistory', cells: [] } };
    return { rule: { type: 'noMajority', term: unelected, cells: firstCellsOf(figure, unelected) } };
  }
  for (let leaders = 0; ; leaders++) {
    for (const lostEntries of ['none', 'one'] as const) {
      const result = search(lostEntries, leaders, 1 / 2);
      if (result.type === 'found') return { history: result.history() };
      const isOver =
        result.type === 'outOfSteps' ? budget.steps < MAX_STEPS / 100 : lostEntries === 'one' && !result.neededMoreLeaders;
      if (isOver) return {};
    }
  }
}
