/** Finds when the outcome of a write became known after its client had stopped waiting. */
import type { Frame } from '../frame/frame.ts';

/** The virtual time at which the list of changes last said that the write took effect, was lost or was discarded. */
export function lateOutcomeAt({ changeList }: Frame, call: number): number | undefined {
  return changeList.findLast((change) => {
    if (change.type === 'tookEffect') return change.call === call;
    if (change.type !== 'writeLost' && change.type !== 'writeDiscarded') return false;
    return change.call === call || change.later?.some((write) => write.call === call) === true;
  })?.at;
}
