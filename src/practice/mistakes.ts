/**
 * Finds what is wrong with an answer: the rules of Figure 2 that it misses, what it changes without a rule, or its misconceptions.
 */
import type { BrokenRule } from '../figures/index.ts';
import type { RuleId } from '../view/index.ts';
import { type Choice, type Exercise, type ExerciseContent, type FigureExercise, isRightAnswer, type RaftKind } from './exercise.ts';
import { judgeValues } from './history/judgeValues.ts';
import { historyMisconceptions } from './history/misconceptions.ts';
import type { Mistakes, RaftKindDefinition } from './raftKind.ts';
import { RAFT_KINDS } from './raftKindTable.ts';

/** The rules that keep logs from breaking each property. */
const PREVENTED_BY: Readonly<Record<BrokenRule['type'], readonly RuleId[]>> = {
  termsDecrease: ['appendTerm'],
  aboveCurrentTerm: ['higherTerm'],
  logMatching: ['appendPrev'],
  termBeginsTwice: ['voteOnce', 'appendPrev'],
  noMajority: ['voteUpToDate', 'winElection'],
  noHistory: ['voteUpToDate', 'winElection'],
};

/** All lists are empty if and only if the choice is right. */
export function mistakesOf(exercise: Exercise, choice: Choice): Mistakes {
  if (isRightAnswer(exercise, choice)) return { rules: [], unchanged: [] };
  if ('store' in exercise) return { rules: [], unchanged: [], misconceptions: exercise.misconceptions[Number(choice)] ?? [] };
  if (exercise.kind === 'history') {
    const misconceptions = historyMisconceptions(exercise.question, judgeValues(exercise.question), [choice].flat());
    return { rules: [], unchanged: [], misconceptions };
  }
  if ('verdict' in exercise) return { rules: figureRules(exercise, choice), unchanged: [] };
  return raftMistakes(exercise.kind, exercise, Number(choice));
}

function figureRules(exercise: FigureExercise, choice: Choice): readonly RuleId[] {
  switch (exercise.kind) {
    case 'possible':
      // Logs that can occur look impossible if one forgets who may win, and that only a conflict removes entries.
      return exercise.verdict.possible === false ? PREVENTED_BY[exercise.verdict.rule.type] : ['voteUpToDate', 'appendConflict'];
    case 'electable':
      return ['voteUpToDate', 'winElection'];
    case 'safe':
      // Too high: a member without the entry can win, and overwrite it. Too low: no such member can win.
      return Number(choice) > exercise.answer ? ['voteUpToDate', 'appendConflict'] : ['voteUpToDate'];
  }
}

function raftMistakes<Kind extends RaftKind>(kind: Kind, exercise: ExerciseContent<Kind>, choice: number): Mistakes {
  const definition: RaftKindDefinition<Kind> = RAFT_KINDS[kind];
  const { question, options, answer } = exercise;
  const chosen = options[choice];
  const right = options[answer];
  const specific = chosen && right && definition.mistakesOf?.(chosen, right, question);
  return specific ?? { rules: definition.cases[definition.caseOf(question) ?? '']?.rules ?? [], unchanged: [] };
}
