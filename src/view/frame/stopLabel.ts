/** Names the way in which a member's process has ended. */

import { isFailedStart } from '../../sim/index.ts';
import type { StopKind } from './callPhase.ts';
import type { MemberFrame } from './frame.ts';

/** Why a member is not running; undefined after a crash, which its shape already shows. */
export function stopLabelOf({
  ending,
  isWiped,
}: MemberFrame): { readonly type: 'failedToStart' | 'wiped' | 'panicked' | 'exited' | 'shutDown' } | undefined {
  if (isFailedStart(ending)) return { type: 'failedToStart' };
  if (isWiped === true) return { type: 'wiped' };
  if (ending === 'panic') return { type: 'panicked' };
  if (ending === 'removed') return { type: 'exited' };
  return ending === 'shutdown' ? { type: 'shutDown' } : undefined;
}

export function stopKindOf(members: readonly MemberFrame[]): StopKind {
  return members.some((member) => member.health !== 'up' && (!member.hasStarted || stopLabelOf(member))) ? { isNoCrash: true } : {};
}
