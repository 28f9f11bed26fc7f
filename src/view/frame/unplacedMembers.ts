/** Counts the members whose peer URL matched no machine when they were added. They have no slot, and can never start. */
import type { ConfigFrame, Frame } from './frame.ts';
import { logTerm } from './lookup.ts';

export interface UnplacedMembers {
  readonly voters: number;
  readonly learners: number;
}

/** During joint consensus, those of the half that has more. */
export function countUnplacedVoters({ unplacedVoters, unplacedOutgoing }: ConfigFrame): number {
  return Math.max(unplacedVoters, unplacedOutgoing);
}

/** The trace counts only the voters. A learner is known from the response that added it, until its removal has been applied. */
export function unplacedMembersOf({ config, callIndex, entryOfCall, committed, newCluster, time }: Frame): UnplacedMembers {
  const isApplied = (call: number) => {
    const entry = entryOfCall.get(call);
    return entry !== undefined && entry.index <= config.index && logTerm(committed, entry.index) === entry.term;
  };
  const learners = [...callIndex.log.unplacedLearners.values()].filter(
    ({ addedAt, generation, removals }) =>
      addedAt <= time && generation === (newCluster?.generation ?? 0) && !removals.some(isApplied),
  );
  return { voters: countUnplacedVoters(config), learners: learners.length };
}
