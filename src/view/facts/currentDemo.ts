/**
 * Decides what belongs to the demo that the user is showing now, so that older output, cards and marks can go quiet. It counts the
 * user's actions, because a teacher may talk for minutes while virtual time stands still.
 */
import type { Frame } from '../frame/frame.ts';

/** A demo may take this many actions after one of its results, as in a put on the other side of a partition and then a heal. */
const ACTIONS_PER_DEMO = 2;

/** Whether the user has not acted since the virtual time `at`. */
export function isLatest(frame: Frame, at: number): boolean {
  return at >= timeOfAction(frame, 0);
}

/** Whether something that last happened at the virtual time `at` is part of the current demo. */
export function isCurrent(frame: Frame, at: number): boolean {
  return at >= timeOfAction(frame, ACTIONS_PER_DEMO);
}

/** The time of the action that `later` others have followed; 0 if there is none. */
function timeOfAction({ changeList }: Frame, later: number): number {
  let remaining = later;
  const action = changeList.findLast(({ type }) => type === 'action' && remaining-- === 0);
  // The list keeps only the latest changes. If it has lost some, an action may have been among them.
  const [first] = changeList;
  return action?.at ?? (first !== undefined && first.id > 1 ? first.at : 0);
}
