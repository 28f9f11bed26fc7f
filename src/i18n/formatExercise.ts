/** Words an exercise's question and options, which do not depend on its answer, and the rules that a wrong answer has missed. */
import { unreachable } from '../base/index.ts';
import { majorityOf, type Terms } from '../figures/index.ts';
import type { Exercise, RaftExercise } from '../practice/index.ts';
import type { RuleId } from '../view/index.ts';
import { examMessages } from './en/exams.ts';
import type { Messages } from './en/messages.ts';
import { practiceMessages } from './en/practice.ts';
import { rulesMessages } from './en/rules.ts';
import { namesOf, questionLines } from './figureQuestions.ts';
import { formatRuleUse } from './formatRule.ts';

const TOPICS = { possible: 'occur', electable: 'win', safe: 'safe' } as const;

export function describeExercise(messages: Messages, exercise: Exercise): { question: string; assumptions: string } {
  const texts = practiceMessages(messages);
  const [question = '', ...assumptions] =
    'verdict' in exercise
      ? questionLines(messages, TOPICS[exercise.kind], exercise.question)
      : [texts.questions[exercise.kind], texts.followFigure2, examMessages(messages).boxes];
  return { question, assumptions: texts.sentences(assumptions) };
}

export interface OptionWording {
  readonly text: string;
  /** If the option has a log, `label` and the drawn `log` together say the same as `text`. */
  readonly label?: string;
  readonly log?: Terms;
}

export function describeOptions(messages: Messages, exercise: Exercise): readonly OptionWording[] {
  const texts = practiceMessages(messages);
  const exams = examMessages(messages);
  switch (exercise.kind) {
    case 'vote':
      return exercise.options.map(({ isGranted }) => ({ text: isGranted ? texts.grant : texts.deny }));
    case 'append':
      return exercise.options.map(({ isAccepted, log }) => {
        const label = isAccepted ? texts.accept : texts.reject;
        const text = texts.withLog(label, log.join(', ') || texts.empty);
        return log.length === 0 ? { text } : { text, label, log };
      });
    case 'commit':
      return exercise.options.map(({ commitIndex }) => ({ text: String(commitIndex) }));
    case 'termAndRole':
      return exercise.options.map(({ term, role }) => ({ text: texts.termAndRole(term, messages.chrome.roles[role]) }));
    case 'possible':
      return exercise.options.map(({ isPossible }) => ({ text: isPossible ? exams.yes : exams.no }));
    case 'electable':
      return exercise.options.map(({ member }) => ({ text: namesOf(exercise.question)[member - 1] ?? '' }));
    case 'safe':
      return exercise.options.map(({ index }) => ({ text: index === 0 ? exams.noSafeEntry : String(index) }));
    default:
      return unreachable(exercise);
  }
}

export interface MissedRule {
  readonly title: string;
  readonly text: string;
  /** The rule with the exercise's numbers. Those of a figure are in its verdict. */
  readonly values?: string | undefined;
}

export function describeMissedRule(messages: Messages, exercise: Exercise, rule: RuleId): MissedRule {
  const texts = practiceMessages(messages);
  const [name, text] = rulesMessages(messages).table[rule];
  if ('verdict' in exercise) return { title: texts.relevantRule(name), text };
  const use = exercise.decision.uses.find((each) => each.rule === rule);
  const values = describeNoEffect(messages, exercise, rule) ?? (use && formatRuleUse(messages, use, (member) => `n${member}`));
  return { title: texts.missedRule(name), text, values };
}

/** Why a rule that the wrong answer has applied changes nothing. Undefined if it does, or if its own numbers say why. */
function describeNoEffect(messages: Messages, exercise: RaftExercise, rule: RuleId): string | undefined {
  const texts = practiceMessages(messages);
  const { state, message } = exercise.question;
  const isUsed = exercise.decision.uses.some((use) => use.rule === rule);
  if (rule === 'higherTerm' && !isUsed) return texts.termStays(message.term, state.currentTerm);
  if (rule === 'appendConflict' && !isUsed) return texts.logStays;
  if (rule !== 'winElection' || state.votes === undefined) return undefined;
  const votesStay = texts.votesStay(state.votes.length, majorityOf(state.memberCount));
  if (message.type !== 'requestVoteReply') return votesStay;
  if (message.term < state.currentTerm) return texts.sentences([texts.staleReply(message.term, state.currentTerm), votesStay]);
  return state.votes.includes(message.from) ? texts.sentences([texts.repeatedVote(`n${message.from}`), votesStay]) : undefined;
}
