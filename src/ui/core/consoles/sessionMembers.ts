/** Relates console sessions to the members that they connect to. */
import { memberName } from '../../../base/index.ts';
import { memberAt } from '../../../console/index.ts';
import { canServe, modelOf } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { isOnSameSide } from '../run/partitionSides.ts';
import { isUsed } from './consolePanes.ts';
import type { ConsoleTab } from './consoleState.ts';

/** Whether the session has been used or connected to another member, so that its member must not be changed automatically. */
export function isCustomized(tab: ConsoleTab): boolean {
  return isUsed(tab) || tab.asked.length > 1;
}

/**
 * A member other than `taken`, and not on its side: one that can commit if there is one, otherwise one that is running. `preferred`
 * wins a tie.
 */
export function otherMember(run: Run, taken: number, preferred: number | undefined): number {
  const frame = run.frame();
  const others = frame.members
    .filter(({ ordinal, health }) => ordinal !== taken && health === 'up' && !isOnSameSide(frame, ordinal, taken))
    .sort((a, b) => Number(b.ordinal === preferred) - Number(a.ordinal === preferred));
  return (others.find((member) => canServe(modelOf(frame), member, 'write') === 'yes') ?? others[0])?.ordinal ?? taken;
}

/** Returns the member that ETCDCTL_ENDPOINTS names first, which is the one that a request tries first. */
export function exportedMember(run: Run, { session }: ConsoleTab): number | undefined {
  const names = run.frame().members.map(({ name }) => name);
  return memberAt(session.env.ETCDCTL_ENDPOINTS?.split(',')[0] ?? '', names) || undefined;
}

/** A session has exactly one endpoint. */
export function endpointsOf(member: number): readonly string[] {
  return [`${memberName(member)}:2379`];
}
