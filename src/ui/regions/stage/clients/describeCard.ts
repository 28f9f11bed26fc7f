/** Describes a client's card for screen readers. Nothing is shortened, as it may be on the card. */
import { memberName } from '../../../../base/index.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import type { ClientView } from './clientViews.ts';

export function describeCard(view: ClientView, messages: StageMessages): string {
  const { name, member, state, request, result, note, fault, leases = [], others } = view;
  const phrases = [
    state !== 'idle' && request,
    name,
    member > 0 && messages.clientAt(memberName(member)),
    fault,
    state !== 'idle' && result !== fault && result,
    note,
    ...leases.flatMap((lease) => [lease.forms[0], lease.note]),
    others?.text,
  ];
  return phrases.filter(Boolean).join(messages.comma);
}
