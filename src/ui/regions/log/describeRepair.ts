/** Describes the latest step of a log repair, and compares etcd's jump with the paper's decrement. Raft §5.3. */
import { memberName } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import { committedTerm, type Frame, guarantees, latestRepair, logTerm, type MemberFrame } from '../../../view/index.ts';

/** The follower that the caption describes: the selected one if its log is under repair, or else the one with the latest step. */
export function describedFollower(leader: MemberFrame, selected: number): number {
  return leader.progress[selected - 1]?.repair === undefined ? latestRepair(leader) : selected;
}

/** The other followers whose latest step was at the same instant, as on links without jitter. */
export function simultaneousRepairs(
  frame: Frame,
  ordinal: number,
  selected: number,
): readonly Pick<MemberFrame, 'ordinal' | 'name'>[] {
  const leader = frame.members[ordinal - 1];
  if (leader === undefined) return [];
  const described = describedFollower(leader, selected);
  const timeOf = (member: number) => leader.progress[member - 1]?.repair?.at;
  return frame.members.flatMap(({ ordinal, name }) =>
    ordinal !== described && timeOf(ordinal) !== undefined && timeOf(ordinal) === timeOf(described) ? { ordinal, name } : [],
  );
}

/** @param ordinal the leader; `selected` is the selected member, or 0 */
export function describeRepair(text: Messages['progress'], frame: Frame, ordinal: number, selected: number): string | undefined {
  const leader = frame.members[ordinal - 1];
  if (leader === undefined) return undefined;
  const member = describedFollower(leader, selected);
  const progress = leader.progress[member - 1];
  const repair = progress?.repair;
  if (progress === undefined || repair === undefined) return undefined;
  const names = { leader: leader.name, follower: memberName(member) };
  switch (repair.step) {
    case 'rejected': {
      const leaderTerm = logTerm(leader.log, repair.rejected) || committedTerm(frame, repair.rejected);
      return text.rejected(names, repair, leaderTerm);
    }
    case 'retried':
      return repair.wasPipelining && repair.retries === 1
        ? text.fellBack(names, repair)
        : text.jumped(names, repair, guarantees({ frame }, 'rejectionHint'));
    case 'matched': {
      // A hint never skips a matching entry, so the paper's leader would be rejected at each index down to the same one.
      const retriesWithoutHints = repair.wasPipelining ? undefined : repair.firstRejected - repair.to + 1;
      return text.matched(names, progress.match, repair.retries, retriesWithoutHints);
    }
  }
}
