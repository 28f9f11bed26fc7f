/** Derives from a frame what a wipe or a forced new cluster has left to repair, and the next step of the repair. */

import { memberName } from '../base/index.ts';
import { type FailedStart, isFailedStart } from '../sim/index.ts';
import { canLead } from './availability/index.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import { isPresent } from './frame/membership.ts';

/** A stopped member that cannot simply be started again. */
export interface Recovery {
  readonly member: number;
  readonly name: string;
  /** When it stopped. */
  readonly since: number;
  /**
   * `wiped`: it has not been started since. `former`: `--force-new-cluster` has left it out; `rejected`: and it has exited on
   * learning that. `unsafePanic`: it has panicked although no data was discarded, so an unsafe switch is the cause. The others are
   * the reasons for which its process ended.
   */
  readonly problem: 'wiped' | 'former' | 'rejected' | 'panic' | 'unsafePanic' | FailedStart;
  /** A membership change needs a quorum; `quorum` means that there is none. Undefined: replacing the member is not the remedy. */
  readonly step: 'quorum' | 'remove' | 'add' | undefined;
  /** For `former`: the member that forced the new cluster, and the number of committed entries that it lacked. */
  readonly forced: { readonly name: string; readonly lost: number } | undefined;
}

/** Of several, the first that is still a member, or else the first that has exited on learning of its removal. */
export function recoveryOf(frame: Frame): Recovery | undefined {
  const broken = frame.members.filter((member) => problemOf(frame, member) !== undefined);
  const member = broken.find(isPresent) ?? broken.find(({ ending }) => ending === 'removed') ?? broken[0];
  const problem = member && problemOf(frame, member);
  if (member === undefined || problem === undefined) return undefined;
  const hasQuorum = frame.members.some((other) => canLead(frame, other));
  const step = !hasQuorum ? 'quorum' : isPresent(member) ? 'remove' : 'add';
  const { newCluster } = frame;
  return {
    member: member.ordinal,
    name: member.name,
    since: member.since,
    problem,
    step: problem === 'unsafePanic' ? undefined : step,
    forced: newCluster && { name: memberName(newCluster.member), lost: newCluster.lost },
  };
}

function problemOf({ newCluster, members }: Frame, member: MemberFrame): Recovery['problem'] | undefined {
  const { health, ending, isWiped, former } = member;
  if (health === 'up') return undefined;
  if (isFailedStart(ending)) return ending;
  if (isWiped === true) return member.isDestroyed ? undefined : 'wiped';
  if (ending === 'panic') return newCluster !== undefined || members.some(({ wasWiped }) => wasWiped) ? ending : 'unsafePanic';
  if (former === undefined || isPresent(member) || newCluster?.index === 0) return undefined;
  return ending === 'removed' ? 'rejected' : 'former';
}
