/** Formats an `ActionDescription` for each place that names an action. */
import { memberName } from '../base/index.ts';
import type { ActionDescription, ChangeRow } from '../view/index.ts';
import { type ActionTexts, subjectOf } from './en/actionTexts.ts';
import type { Messages } from './en/messages.ts';

export type FormattedAction = { readonly [Place in keyof ActionTexts]-?: ReturnType<Required<ActionTexts>[Place]> };

/** @param nameOf for a label that words a member differently, such as a range of members */
export function formatAction(
  messages: Messages,
  description: ActionDescription,
  nameOf: (member: number) => string = memberName,
): FormattedAction {
  const subject = subjectOf(description, { member: nameOf, client: messages.clientName }, messages.diagnoses.listSeparator);
  const texts = messages.actions[description.is];
  const label = texts.label(subject);
  const done = texts.done(subject);
  return {
    label,
    pending: texts.pending?.(subject) ?? label[0] ?? '',
    done,
    answer: texts.answer?.(subject) ?? done,
    active: texts.active?.(subject) ?? done,
    branch: texts.branch?.(subject) ?? done,
    branchWithout: texts.branchWithout(subject),
  };
}

/** Simple does not name the type of a message that the user has clicked. */
export function simplifyAction(action: ActionDescription, isSimple = false): ActionDescription {
  return isSimple && action.is.endsWith('Message') ? { ...action, text: '' } : action;
}

/** The labels of these faults leave out a part of them, so their rows have the text of the list of active faults. */
const PARTIAL_LABELS: readonly ActionDescription['is'][] = ['first', 'diskSlow', 'clockRate', 'clockJump', 'workload'];

/** Words an action for the list of changes. */
export function formatActionRow(messages: Messages, row: Extract<ChangeRow, { type: 'action' }>): string {
  const { action, member, memberRequest: request, isActive, isLeader = false } = row;
  if (request && member) return messages.changes.memberRequests(member, request.added)[request.type];
  if (action.is === 'call') return action.text;
  const leader = isLeader ? action.members[0] : undefined;
  const { done, active, pending } = formatAction(messages, action, (ordinal) => {
    const name = memberName(ordinal);
    return ordinal === leader ? messages.changes.leader(name) : name;
  });
  if (action.links === undefined && !PARTIAL_LABELS.includes(action.is)) return messages.changes.action(pending, isLeader, done);
  return messages.changes.action(isActive && action.links === undefined ? active : done, false);
}
