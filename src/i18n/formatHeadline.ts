/** Puts the headline into words. Results and faults have the wording that they have elsewhere on the page. */
import type { Explanation } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { formatAction } from './formatAction.ts';
import { resultNames } from './formatResult.ts';

export interface HeadlineTexts {
  /** The large line. */
  readonly statement: string;
  /** The small line; '' if there is nothing to add. */
  readonly reason: string;
}

/** @param isSimple use only the terms of Raft that the introduction teaches */
export function formatHeadline(messages: Messages, explanation: Explanation, isSimple = false): HeadlineTexts {
  const { headline, clientName } = messages;
  const { service, activity, stillLeads } = explanation;
  const { duration, watchers = [] } = activity?.type === 'result' ? activity : {};
  const join = (...sentences: readonly (string | undefined)[]) =>
    sentences.filter(Boolean).join(messages.diagnoses.sentenceSeparator);
  return {
    statement: join(
      statementOf(messages, explanation),
      stillLeads && headline.stillLeads(stillLeads),
      service && headline.service(service),
      duration === undefined ? undefined : headline.took(duration),
      watchers[0] === undefined ? undefined : headline.watched(clientName(watchers[0], 'start'), watchers.length),
    ),
    reason: join(...reasonOf(messages, explanation, isSimple)),
  };
}

function statementOf(messages: Messages, { leaderStatus, activity }: Explanation): string {
  const { headline, results } = messages;
  const names = resultNames(messages);
  if (activity === undefined) return headline.leaderStatus(leaderStatus);
  if (activity.type === 'result') return results.describe(activity.result, names)[1];
  if (activity.type !== 'fault') return headline.activity(activity, leaderStatus);
  return headline.sentence(formatAction(messages, activity.fault, names.member)[activity.isActive ? 'active' : 'done']);
}

function reasonOf(messages: Messages, { why }: Explanation, isSimple: boolean): readonly (string | undefined)[] {
  if (why.type !== 'result') return [messages.headline.why(why, isSimple)];
  const [, , detail] = messages.results.describe(why.result, resultNames(messages));
  const request = why.request && messages.diagnoses.request(why.request, true, isSimple);
  return detail ? [detail, request] : [request && messages.headline.weSee(request)];
}
