/** Finds the active faults that matter to a question of the availability model, and the actions that began them. */
import { deepEqual } from '../../base/index.ts';
import { actionRef, type EventRef, type Fault, hasLink, isFault, memberRef } from '../../sim/index.ts';
import { type Answer, type Model, modelAfter } from '../availability/index.ts';
import { activeFaultsOf, describeFault, isHarmful } from '../fold/faults/table.ts';
import type { ActiveFault } from '../frame/faultTypes.ts';
import type { ClusterState, StatusReasons } from './clusterState.ts';
import type { Reason } from './reasons.ts';

export interface FaultInEffect extends ActiveFault {
  /** The action that began it, or the exit of `exitedMember`. */
  readonly action: EventRef;
  /** A member whose process ended by itself, for example in a panic. */
  readonly exitedMember?: number;
}

const RANK: Readonly<Record<Answer, number>> = { no: 0, uncertain: 1, yes: 2 };

/** Oldest first. */
export function faultsInEffect({ model: { frame }, run: { kernel } }: ClusterState): FaultInEffect[] {
  const executed = kernel.journal.slice(0, kernel.done);
  return activeFaultsOf(frame)
    .flatMap((fault): FaultInEffect | [] => {
      // A crash before the member's latest start does not explain why it is down now.
      const stopped = fault.description.is === 'stop' ? frame.members[(fault.description.members[0] ?? 0) - 1] : undefined;
      const from = stopped?.since ?? 0;
      const entry = executed.findLast(({ at, action }) => at >= from && isFault(action) && startsFault(action, fault));
      if (entry !== undefined) return { ...fault, action: actionRef(entry) };
      return stopped === undefined
        ? []
        : { ...fault, action: memberRef('stop', stopped.ordinal, from), exitedMember: stopped.ordinal };
    })
    .sort((a, b) => a.action.at - b.action.at);
}

function startsFault(action: Fault, { description, undo }: ActiveFault): boolean {
  if (!isHarmful(action)) return false;
  const own = describeFault(action);
  const isSameKind = own.is === description.is && [description.text, ''].includes(own.text);
  if (!('links' in action)) return deepEqual(own.members, description.members) && (isSameKind || isSameClock(action, undo));
  return undo.some(
    (repair) =>
      'links' in repair &&
      repair.links.some((link) => hasLink(action.links, ...link)) &&
      (action.type === 'cut' ? repair.type === 'heal' && repair.cause === action.cause : isSameKind),
  );
}

/** A clock's error is the sum of its jumps and its drift, so it matches no single action. */
function isSameClock(action: Fault, undo: readonly Fault[]): boolean {
  return action.type === 'clock' && undo.some(({ type }) => type === 'clock');
}

/**
 * The faults that make one of the answers worse by themselves, with all others repaired. The latest of those that make one `no`
 * comes last.
 */
export function faultsAffecting(cluster: ClusterState, evaluate: (conditions: Model) => readonly Answer[]): FaultInEffect[] {
  const all = faultsInEffect(cluster);
  // The messages that a slow link has delayed would outlast its repair.
  const model = { ...cluster.model, frame: { ...cluster.model.frame, flights: [] } };
  const answersWith = (remainingFault?: FaultInEffect) =>
    evaluate(
      modelAfter(
        model,
        all.flatMap((fault) => (fault === remainingFault ? [] : fault.undo)),
      ),
    );
  const best = answersWith();
  const affecting = all.flatMap((fault) => {
    const worse = answersWith(fault).filter((answer, i) => RANK[answer] < RANK[best[i] ?? 'no']);
    return worse.length === 0 ? [] : { fault, isCertain: worse.includes('no') };
  });
  return affecting.sort((a, b) => Number(a.isCertain) - Number(b.isCertain)).map(({ fault }) => fault);
}

/** Names the faults, without saying what follows from them. The last is the cause. */
export function faultStatus(faults: readonly FaultInEffect[]): StatusReasons | undefined {
  const last = faults.at(-1);
  const reasons = faults.map(
    ({ description, action, exitedMember }): Reason =>
      exitedMember === undefined
        ? { type: 'faultInEffect', action: description, since: action.at }
        : { type: 'notRunning', member: exitedMember, isRemoved: false },
  );
  return last && { reasons, cause: last.action };
}
