/**
 * Words a figure of logs for exams and homework: its text alternative, its solution, and the questions with their right answers.
 */
import type { QuestionFigure, QuestionItem } from '../assignments/index.ts';
import {
  type Figure,
  type FigureVerdict,
  type FullVerdict,
  hasUnknownLog,
  longestPrefixOn,
  majorityOf,
  type TermStep,
} from '../figures/index.ts';
import { MAX_ANSWERS, type QuestionOption } from '../runs/index.ts';
import type { Messages } from './en/messages.ts';
import { describeStep, describeVerdict } from './formatFigure.ts';

export const FIGURE_TOPICS = ['occur', 'win', 'safe'] as const;
export type FigureTopic = (typeof FIGURE_TOPICS)[number];

type Wording = (messages: Messages) => string;

export function namesOf({ logs, names }: QuestionFigure): readonly string[] {
  return logs.map((_, i) => names?.[i] || `S${i + 1}`);
}

export function describeLogs(messages: Messages, figure: Figure): string {
  const texts = messages.exams;
  const logs = namesOf(figure).map((name, i) =>
    figure.unknown?.[i] ? texts.unknownLog(name) : texts.log(name, figure.logs[i] ?? []),
  );
  return [texts.alternative, ...logs, ...(figure.term === undefined ? [] : [texts.currentTerm(figure.term)])].join(' ');
}

/** The paragraphs below an exported figure. */
export function describeSolution(messages: Messages, figure: Figure, verdict: FigureVerdict): readonly string[] {
  const texts = messages.exams;
  const occurrence = describeOccurrence(messages, figure, verdict);
  if (verdict.safety === undefined)
    return verdict.possible === false && verdict.rule.cells.length > 0 ? [...occurrence, texts.brokenCells] : occurrence;
  const names = namesOf(figure);
  return [
    ...occurrence,
    '',
    texts.winners(names.filter((_, i) => verdict.candidacies[i]?.canWin)),
    ...verdict.candidacies.map((candidacy, i) => texts.candidate(names[i] ?? '', describeVotes(messages, figure, candidacy))),
    '',
    texts.safeIndex(verdict.safety.prefix.length),
    texts.safeAssumption,
    ...describeLosses(messages, figure, verdict),
  ];
}

/** The questions that have a right answer. An assignment cannot store an unknown log. */
export function topicsOf(figure: Figure, verdict: FigureVerdict): readonly FigureTopic[] {
  if (verdict.possible === undefined || hasUnknownLog(figure)) return [];
  return verdict.possible ? FIGURE_TOPICS : ['occur'];
}

/** One question for each of {@link topicsOf} that is in `topics`. */
export function figureQuestions(
  figure: Figure,
  verdict: FigureVerdict,
  topics: readonly FigureTopic[],
  languages: { readonly en: Messages; readonly zh: Messages },
): readonly QuestionItem[] {
  const { logs, term, names } = figure;
  const inBoth = (wording: Wording) => {
    const en = wording(languages.en);
    const zh = wording(languages.zh);
    return en === zh ? en : { en, zh };
  };
  return topicsOf(figure, verdict)
    .filter((topic) => topics.includes(topic))
    .map((topic) => {
      const options =
        topic === 'occur' || verdict.safety === undefined
          ? occurOptions(figure, verdict)
          : (topic === 'win' ? winOptions : safeOptions)(figure, verdict);
      return {
        type: 'question',
        text: inBoth((messages) => questionLines(messages, topic, figure).join('\n')),
        figure: { logs, term, names },
        chooseAll: topic === 'win',
        answers: options.map(
          ({ text, isRight, why }): QuestionOption => ({ text: inBoth(text), isRight, why: why ? inBoth(why) : '' }),
        ),
      };
    });
}

interface Option {
  readonly text: Wording;
  readonly isRight: boolean;
  readonly why?: Wording | undefined;
}

/** The question, followed by its assumptions. */
export function questionLines(messages: Messages, topic: FigureTopic, { term }: Figure): readonly string[] {
  const texts = messages.exams;
  const assumptions = {
    occur: [texts.rules, term === undefined ? texts.anyTerm : texts.byTerm(term)],
    win: [texts.winAssumption],
    safe: [texts.safeAssumption],
  };
  return [texts[topic], ...assumptions[topic], texts.boxes];
}

function describeSteps(messages: Messages, figure: Figure, steps: readonly TermStep[]): readonly string[] {
  const names = namesOf(figure);
  return steps.map((step) => describeStep(messages, step, (member) => names[member - 1] ?? ''));
}

function describeOccurrence(messages: Messages, figure: Figure, verdict: FigureVerdict): readonly string[] {
  const history = verdict.possible ? verdict.history : [];
  return [describeVerdict(messages, figure, verdict), ...describeSteps(messages, figure, history)];
}

function describeVotes(messages: Messages, figure: Figure, { ballots }: FullVerdict['candidacies'][number]): string {
  const names = namesOf(figure);
  const voters = names.filter((_, i) => ballots.some(({ voter, isGranted }) => isGranted && voter === i + 1));
  return messages.exams.votes(voters, names.length);
}

function describeLosses(messages: Messages, figure: Figure, { safety }: FullVerdict): readonly string[] {
  return safety.losses.flatMap(({ index, term, future }) => [
    messages.exams.loss(index, term),
    ...describeSteps(messages, figure, future),
  ]);
}

function occurOptions(figure: Figure, verdict: FigureVerdict): readonly Option[] {
  return [true, false].map((possible) => ({
    text: (messages) => messages.exams[possible ? 'yes' : 'no'],
    isRight: possible === verdict.possible,
    why: possible === verdict.possible ? (messages) => describeOccurrence(messages, figure, verdict).join('\n') : undefined,
  }));
}

function winOptions(figure: Figure, { candidacies }: FullVerdict): readonly Option[] {
  const names = namesOf(figure);
  const options = candidacies.map(
    (candidacy): Option => ({
      text: () => names[candidacy.member - 1] ?? '',
      isRight: candidacy.canWin,
      why: (messages) => describeVotes(messages, figure, candidacy),
    }),
  );
  // A question needs two answers.
  return options.length > 1 ? options : [...options, { text: (messages) => messages.exams.nobody, isRight: false }];
}

function safeOptions(figure: Figure, verdict: FullVerdict): readonly Option[] {
  const safeIndex = verdict.safety.prefix.length;
  const why: Wording = (messages) =>
    describeLosses(messages, figure, verdict).join('\n') || (safeIndex > 0 ? messages.exams.allSafe : '');
  return offeredIndexes(figure, safeIndex).map((index) => ({
    text: (messages) => (index === 0 ? messages.exams.noSafeEntry : String(index)),
    isRight: index === safeIndex,
    why: index === safeIndex ? why : undefined,
  }));
}

/**
 * All indexes of the logs, or if a question cannot hold so many, those that a mistake leads to. The neighbours of each fill the
 * rest, so that a run of consecutive indexes does not give the right one away.
 */
function offeredIndexes({ logs }: Figure, safeIndex: number): readonly number[] {
  const lengths = logs.map(({ length }) => length);
  const last = Math.max(1, ...lengths);
  const onMajority = longestPrefixOn(logs, majorityOf(logs.length));
  const onAll = longestPrefixOn(logs, logs.length);
  const termEnds = logs.flatMap((log) => log.flatMap((term, i) => (term === log[i + 1] ? [] : i + 1)));
  const tempting = [safeIndex, onMajority, onAll, last, 0, safeIndex - 1, safeIndex + 1, ...lengths, ...termEnds];
  const neighbours = Array.from({ length: MAX_ANSWERS }, (_, i) => tempting.flatMap((index) => [index - i, index + i])).flat();
  return [...new Set(neighbours)]
    .filter((index) => index >= 0 && index <= last)
    .slice(0, MAX_ANSWERS)
    .sort((a, b) => a - b);
}
