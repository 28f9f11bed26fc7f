/** The effect of each unsafe switch on the model. An answer that rests on a guarantee which a switch removes is `uncertain`. */
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, logEnd, logTerm } from '../frame/lookup.ts';
import { type Guarantee, SWITCH_EFFECTS } from '../frame/switchEffects.ts';
import type { Model } from './model.ts';

export function guarantees({ frame }: { readonly frame: Pick<Frame, 'unsafe'> }, guarantee: Guarantee): boolean {
  return !frame.unsafe.some((name) => SWITCH_EFFECTS[name].guarantees.some((removed) => removed === guarantee));
}

/** Whether a switch keeps this leader from committing in its term, because its first uncommitted entry is of an earlier one. */
export function isCommitStuck(model: Pick<Model, 'frame'>, { log, commitIndex, term }: MemberFrame): boolean {
  return !guarantees(model, 'olderEntries') && commitIndex < logEnd(log) && logTerm(log, commitIndex + 1) < term;
}

/**
 * Whether this leader has kept its role in a later term, and has no entry of that term. Until it has, it commits nothing and
 * postpones reads.
 */
export function lacksOwnEntry(model: Pick<Model, 'frame'>, { log, term }: MemberFrame): boolean {
  return !guarantees(model, 'stepDown') && logTerm(log, logEnd(log)) < term;
}

/** Whether a switch makes the voter reject this candidate in every term, until a leader changes their logs. */
export function isRejectedBySwitch(
  { frame: { unsafe } }: Pick<Model, 'frame'>,
  candidate: MemberFrame,
  voter: MemberFrame,
): boolean {
  if (voter === candidate) return false;
  return (
    (unsafe.includes('keep-vote') && voter.vote !== 0 && voter.vote !== candidate.ordinal) ||
    (unsafe.includes('strictly-newer-log') && !hasNewerLog(candidate, voter)) ||
    (unsafe.includes('term-and-length') && logEnd(candidate.log) < logEnd(voter.log))
  );
}
