/** Formats an `ActionDescription` for each place that names an action. */
import type { ActionDescription } from '../view/index.ts';
import type { ActionTexts } from './en/actionTexts.ts';
import type { Messages } from './en/messages.ts';

export type FormattedAction = { readonly [Place in keyof ActionTexts]-?: ReturnType<Required<ActionTexts>[Place]> };

/** @param nameOf a member's name by ordinal */
export function formatAction(
  messages: Messages,
  { is, members, ...rest }: ActionDescription,
  nameOf: (member: number) => string,
): FormattedAction {
  const names = members.map(nameOf);
  const ends = members.length === 2 ? members.toSorted((a, b) => a - b) : [];
  const subject = { ...rest, names, who: names[0] ?? '', link: ends.map(nameOf).join('–') };
  const texts = messages.actions[is];
  const [label, done] = [texts.label(subject), texts.done(subject)];
  return {
    label,
    pending: texts.pending?.(subject) ?? label[0] ?? '',
    done,
    active: texts.active?.(subject) ?? done,
    branch: texts.branch?.(subject) ?? done,
    leftOut: texts.leftOut(subject),
  };
}
