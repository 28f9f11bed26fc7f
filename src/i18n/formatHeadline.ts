/**
 * Puts the headline and the list of changes into words. Results and faults have the wording that they have elsewhere on the page.
 */

import type { ChangeRow, ClusterActivity, CommandResult, Explanation, Now, NowPart, Rationale } from '../view/index.ts';
import { type ActivityStyle, wordActivity } from './en/activitySentences.ts';
import type { Messages } from './en/messages.ts';
import { formatAction, formatActionRow, simplifyAction } from './formatAction.ts';
import { formatNetwork, formatNetworkEffect, networkClause } from './formatNetwork.ts';
import { resultNames } from './formatResult.ts';

export interface HeadlineTexts {
  /** The large line. */
  readonly statement: string;
  /** The small line; '' if there is nothing to add. */
  readonly reason: string;
}

function join(messages: Messages, ...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(messages.diagnoses.sentenceSeparator);
}

/** @param isSimple use only the terms of Raft that the introduction teaches */
export function formatHeadline(messages: Messages, explanation: Explanation, isSimple = false): HeadlineTexts {
  const { activity, owner, leaderStatus, why } = explanation;
  return {
    statement: activity ? formatActivity(messages, activity, { owner, isSimple }) : messages.headline.leaderStatus(leaderStatus),
    reason: join(messages, formatDuration(messages, activity), formatReason(messages, why, isSimple)),
  };
}

/** The lines of a result that the story does not speak of. */
export function formatResultLines(messages: Messages, result: CommandResult): HeadlineTexts {
  const [, statement, reason] = messages.results.describe(result, resultNames(messages));
  return { statement, reason: reason || '' };
}

/** The result is always one sentence. */
function formatActivity(messages: Messages, activity: ClusterActivity, style: ActivityStyle): string {
  const { headline, results } = messages;
  const names = resultNames(messages);
  switch (activity.type) {
    case 'result':
      return style.owner === undefined ? results.describe(activity.result, names)[1] : results.withClient(activity.result, names);
    case 'lock':
      return results.describeLock(activity.status, names.client, style.isPast)[1];
    case 'messageOutcome':
      return messages.messageOutcomes.sentence(activity, { isSimple: style.isSimple });
    case 'network':
      return formatNetwork(messages, activity.shape).statement;
    case 'fault':
      return headline.sentence(
        formatAction(messages, simplifyAction(activity.fault, style.isSimple))[activity.isActive ? 'active' : 'done'],
      );
    default:
      return wordActivity(headline.activities, activity, names.client, style);
  }
}

function formatDuration({ headline }: Messages, activity: ClusterActivity | undefined): string | false {
  return activity?.type === 'result' && activity.duration !== undefined && headline.took(activity.duration);
}

function formatReason(messages: Messages, why: Rationale, isSimple = false): string {
  if (why.type === 'condition') return formatActivity(messages, why.condition, { isSimple });
  if (why.type === 'network')
    return why.effect ? formatActivity(messages, why.effect, { isSimple }) : formatNetwork(messages, why.shape).details;
  if (why.type !== 'result') return messages.headline.why(why, isSimple);
  const [, , detail] = messages.results.describe(why.result, resultNames(messages));
  const request = why.request && messages.diagnoses.request(why.request, true, isSimple);
  return detail ? join(messages, detail, request) : ((request && messages.headline.weSee(request)) ?? '');
}

/**
 * An action is a phrase. A change is a sentence in the past tense, with further ones if a request was slow or has failed.
 *
 * @param isBrief leaves out why a request waits or has failed
 */
export function formatChangeRow(messages: Messages, row: ChangeRow, isSimple = false, isBrief = false): string {
  if (row.type === 'change') {
    const { activity, owner } = row;
    return join(
      messages,
      formatActivity(messages, activity, { owner, isSimple, isPast: true }),
      formatDuration(messages, activity),
      activity.type === 'messageOutcome' && activity.isRule && messages.messageOutcomes.othersNotListed,
      !isBrief && activity.type === 'waits' && activity.state && messages.diagnoses.request(activity.state, true, isSimple),
      !isBrief &&
        activity.type === 'result' &&
        activity.result.type === 'failed' &&
        messages.results.describe(activity.result, resultNames(messages))[2],
    );
  }
  if (row.network) return formatNetworkEffect(messages, row.network, true);
  return formatActionRow(messages, { ...row, action: simplifyAction(row.action, isSimple) });
}

/** The phrases of the row Now, apart from the `omitted` ones. */
export function formatNow(messages: Messages, now: Now, isSimple = false, omitted: readonly NowPart[] = []): readonly string[] {
  const { now: texts } = messages.changes;
  const { leaderStatus: status, shortage, tolerance, oldData, writes, alarm } = now;
  const sentence = shortage
    ? formatActivity(messages, { type: 'majorityLost', ...shortage }, { isSimple })
    : messages.headline.leaderStatus(status);
  const has = (part: NowPart) => !omitted.includes(part);
  const clients = now.clients.filter(({ activity }) => has(activity.type === 'command' ? 'request' : 'watch'));
  return [
    has('leader') && (status.type === 'leads' ? texts.leads(status.leader, status.term, now.stillLeads) : sentence),
    has('commitStuck') && now.commitStuck && messages.headline.why(now.commitStuck, isSimple),
    has('network') && now.clients.length === 0 && now.network && networkClause(messages, now.network),
    now.isRemoved && texts.removed,
    now.unplaced.voters + now.unplaced.learners > 0 && messages.unplacedMembers.count(now.unplaced),
    has('alarm') && alarm && texts.alarm(alarm.toUpperCase()),
    ...clients.map(({ activity, owner }) => formatActivity(messages, activity, { owner, isSimple, place: 'within' })),
    // A client's condition takes the place of what is only reassuring, so that Now leaves the list its rows.
    has('tolerance') && now.clients.length === 0 && tolerance && texts.tolerance(tolerance.count, tolerance.isMore),
    now.conflict && texts.conflict(now.conflict),
    has('oldData') && oldData.length > 0 && texts.oldData(oldData),
    has('lock') && now.lock && texts.lock(messages.clientName(now.lock.client, 'within'), now.lock.name),
    now.areLeasesStopped && texts.leasesStopped,
    has('writes') && (now.clients.length === 0 || writes === 'lost') && writes && texts.writes[writes],
  ].flatMap((phrase) => (phrase ? phrase.replace(/[.。]$/, '') : []));
}
