/** Formats an `ActionDescription` for each place that names an action. */
import type { ActionDescription } from '../view/index.ts';
import { type ActionTexts, subjectOf } from './en/actionTexts.ts';
import type { Messages } from './en/messages.ts';

export type FormattedAction = { readonly [Place in keyof ActionTexts]-?: ReturnType<Required<ActionTexts>[Place]> };

/** @param nameOf a member's name by ordinal */
export function formatAction(
  messages: Messages,
  description: ActionDescription,
  nameOf: (member: number) => string,
): FormattedAction {
  const subject = subjectOf(description, { member: nameOf, client: messages.clientName });
  const texts = messages.actions[description.is];
  const [label, done] = [texts.label(subject), texts.done(subject)];
  return {
    label,
    pending: texts.pending?.(subject) ?? label[0] ?? '',
    done,
    active: texts.active?.(subject) ?? done,
    branch: texts.branch?.(subject) ?? done,
    branchWithout: texts.branchWithout(subject),
  };
}
