/** Asks a question at the end of a run, and returns the answer as lines of text. */
import { type History, replayHistory } from '../../../src/sim/index.ts';
import { answerWhy, type WhyAnswer, type WhySource, type WhySubject, whySourceOf } from '../../../src/view/index.ts';
import { createCheckpointWriter } from '../../../src/workers/historian/checkpointWriter.ts';
import type { Cluster } from '../../sim/support.ts';
import { TEXTS } from './texts.ts';

const sources = new WeakMap<object, WhySource>();

/** The run's past, which grows between questions as the historian's does. */
export function sourceOf({ run }: Pick<History, 'run'>): WhySource {
  const { scenario, journal, now } = run.kernel;
  const source = sources.get(run) ?? whySourceOf(createCheckpointWriter(scenario));
  sources.set(run, source);
  replayHistory(source.history, journal.slice(source.history.run.kernel.journal.length), now);
  return source;
}

/** The question, each statement with its rule, and the root of the chain of causes. */
export function why(cluster: Pick<Cluster, 'run'>, subject: WhySubject, language: keyof typeof TEXTS = 'en'): string[] {
  const texts = TEXTS[language];
  const answer = answerWhy(sourceOf(cluster), cluster.run.kernel.now, subject, true);
  if (answer === undefined) return [];
  return [
    texts.question(answer.question),
    ...answer.statements.map((each) => `${texts.explanation(each)}${each.rule ? ` [${texts.rule(each.rule).label}]` : ''}`),
    ...answer.chain.slice(-1).map(({ reason }) => `← ${texts.summary(reason)}`),
  ].map((line) => line.replaceAll('\u00a0', ' '));
}

/** The question, the short answer, and each row of its evidence. */
export function firstScreen({ question, summary, evidence }: WhyAnswer, language: keyof typeof TEXTS = 'en'): string[] {
  const texts = TEXTS[language];
  const rows =
    evidence.type === 'events' ? evidence.rows.map(texts.event) : texts.table(evidence).rows.map((cells) => cells.join(' | '));
  return [texts.question(question), texts.answer(summary), ...rows].map((line) => line.replaceAll('\u00a0', ' '));
}
