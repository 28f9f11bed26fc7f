/** Words an exercise's question and options, which do not depend on its answer, and the mistakes of a wrong answer. */
import { memberName, unreachable } from '../base/index.ts';
import { majorityOf, type Terms } from '../figures/index.ts';
import type { Exercise, Mistakes, RaftExercise, Unchanged } from '../practice/index.ts';
import type { Messages } from './en/messages.ts';
import { namesOf, questionLines } from './figureQuestions.ts';
import { explainUse } from './formatRule.ts';
import { describeStoreOutcome } from './formatStoreExercise.ts';

const TOPICS = { possible: 'occur', electable: 'win', safe: 'safe' } as const;

export function describeExercise(messages: Messages, exercise: Exercise): { question: string; assumptions: string } {
  const texts = messages.practice;
  if ('store' in exercise) {
    const { questions, start, order } = messages.storeExercises;
    return { question: questions[exercise.kind], assumptions: texts.sentences([start, order[exercise.kind]]) };
  }
  if (exercise.kind === 'history') return messages.historyExercise;
  const [question = '', ...assumptions] =
    'verdict' in exercise
      ? questionLines(messages, TOPICS[exercise.kind], exercise.question)
      : [texts.questions[exercise.kind], texts.followFigure2, messages.exams.boxes];
  return { question, assumptions: texts.sentences(assumptions) };
}

export interface OptionWording {
  readonly text: string;
  /** If the option has a log, `label` and the drawn `log` together say the same as `text`. */
  readonly label?: string;
  readonly log?: Terms;
  /** The same as `text`, as lines of code. */
  readonly lines?: readonly string[];
}

export function describeOptions(messages: Messages, exercise: Exercise): readonly OptionWording[] {
  const texts = messages.practice;
  const exams = messages.exams;
  if ('store' in exercise) return exercise.options.map((outcome) => describeStoreOutcome(messages, outcome));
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
    case 'history':
      return exercise.options.map(({ value }) => ({ text: String(value) }));
    default:
      return unreachable(exercise);
  }
}

export interface MistakeWording {
  readonly title: string;
  readonly text: string;
  /** The member's use of a missed rule. The numbers of a figure are in its verdict. */
  readonly values?: string | undefined;
}

export function describeMistakes(
  messages: Messages,
  exercise: Exercise,
  { rules, unchanged, misconceptions = [] }: Mistakes,
): readonly MistakeWording[] {
  const texts = messages.practice;
  if ('store' in exercise || exercise.kind === 'history')
    return misconceptions.map((each) => {
      const [belief, text] = { ...messages.storeExercises.misconceptions, ...messages.historyExercise.misconceptions }[each];
      return { title: messages.storeExercises.misconception(belief), text };
    });
  const missed = rules.map((rule) => {
    const [name, text] = messages.rules.table[rule];
    if ('verdict' in exercise) return { title: texts.relevantRule(name), text };
    const { member, uses } = exercise.decision;
    const use = uses.find((each) => each.rule === rule);
    const reason = rule === 'voteOnce' && use?.outcome === 'passed' ? whyVoteIsAllowed(messages, exercise) : text;
    return { title: texts.missedRule(name), text: reason, values: use && explainUse(messages, member, use).full };
  });
  return 'verdict' in exercise ? missed : [...missed, ...unchanged.map((what) => describeUnchanged(messages, exercise, what))];
}

/** The rule's own text says only when to reject, which would seem to contradict the right answer. */
function whyVoteIsAllowed({ practice }: Messages, { question: { state, message } }: RaftExercise): string {
  return message.term === state.currentTerm ? practice.sameCandidate(memberName(message.from)) : practice.voteOfOlderTerm;
}

function describeUnchanged(messages: Messages, { question: { state, message } }: RaftExercise, what: Unchanged): MistakeWording {
  const { unchanged: texts, arrives } = messages.practice;
  const { currentTerm, votes = [] } = state;
  const sender = memberName(message.from);
  const arrived = arrives[message.type](sender);
  switch (what) {
    case 'term':
      return { title: texts.term(currentTerm), text: texts.termNotHigher(message.term) };
    case 'role':
      return state.role === 'leader'
        ? { title: texts.leader, text: texts.leaderStays(arrived, message.term, currentTerm) }
        : { title: texts.candidate, text: texts.candidateStays(arrived, message.term) };
    case 'votes': {
      const title = texts.votes(votes.length, majorityOf(state.memberCount));
      if (message.type !== 'requestVoteReply') return { title, text: texts.noVote(arrived) };
      return { title, text: message.term < currentTerm ? texts.staleReply(message.term, currentTerm) : texts.repeatedVote(sender) };
    }
    case 'log':
      return { title: texts.log, text: texts.rejectionDeletesNothing };
    default:
      return unreachable(what);
  }
}
