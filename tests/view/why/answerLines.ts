/** Asks a question at the end of a run, and returns the answer as lines of text. */
import { createHistory, type History, replayHistory } from '../../../src/sim/index.ts';
import { answerWhy, type WhySubject } from '../../../src/view/index.ts';
import type { Cluster } from '../../sim/support.ts';
import { TEXTS } from './texts.ts';

const histories = new WeakMap<Cluster, History>();

/** The cluster's history, which grows between questions as the historian's does. */
function historyOf(cluster: Cluster): History {
  const { scenario, journal, now } = cluster.run.kernel;
  const history = histories.get(cluster) ?? createHistory(scenario);
  histories.set(cluster, history);
  replayHistory(history, journal.slice(history.run.kernel.journal.length), now);
  return history;
}

/** The question, each statement with its rule, and the root of the chain of causes. */
export function why(cluster: Cluster, subject: WhySubject, language: keyof typeof TEXTS = 'en'): string[] {
  const texts = TEXTS[language];
  const answer = answerWhy(historyOf(cluster), cluster.run.kernel.now, subject, true);
  if (answer === undefined) return [];
  return [
    texts.question(answer.question),
    ...answer.statements.map((each) => `${texts.explanation(each)}${each.rule ? ` [${texts.rule(each.rule).label}]` : ''}`),
    ...answer.chain.slice(-1).map(({ reason }) => `← ${texts.summary(reason)}`),
  ].map((line) => line.replaceAll('\u00a0', ' '));
}
