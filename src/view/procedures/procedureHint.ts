/** Hints about data directories, starts and restores. They are a variant of the console's `Hint`, so autosave stores them. */
import { memberName } from '../../base/index.ts';
import type { Action } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { hasData, machineAt } from './dataDirectory.ts';

export type ProcedureHintType =
  // The outcome of `member add`.
  | 'started'
  | 'wipedAndStarted'
  | 'notStarted'
  | 'noMachine'
  | 'removeUnplaced'
  | 'otherName'
  // Files.
  | 'running'
  | 'partialChange'
  | 'cannotWipe'
  | 'wipeForbidden'
  | 'tooLarge'
  | 'wiped'
  | 'placeholder'
  | 'snapshotSaved'
  // Restored directories.
  | 'notEmpty'
  | 'token'
  | 'unusedDirectory'
  | 'missingFlags'
  | 'unknownUrl'
  | 'destroyed'
  | 'otherMember'
  | 'largeBump'
  | 'differs'
  | 'othersRunning'
  // Starts.
  | 'oldData'
  | 'joins'
  | 'incomplete'
  | 'notRestored'
  | 'leftoverData'
  | 'forced'
  | 'waits';

export interface ProcedureHint {
  readonly code: 'procedure';
  readonly type: ProcedureHintType;
  /** Ordinals. */
  readonly members: readonly number[];
  /** The path, URL, name or flag that it is about. */
  readonly detail: string;
}

export function procedureHint(type: ProcedureHintType, members: readonly number[] = [], detail = ''): ProcedureHint {
  return { code: 'procedure', type, members, detail };
}

/** The hints after `member add`. @param pending the actions that the frame does not include yet */
export function memberAddHints(
  frame: Frame,
  pending: readonly Action[],
  name: string,
  peerUrls: readonly string[],
  offersRemedy = false,
): readonly ProcedureHint[] {
  const ordinal = peerUrls.map(machineAt).find((each) => each > 0);
  if (ordinal === undefined)
    return [procedureHint('noMachine', [], peerUrls.join(',')), ...(offersRemedy ? [procedureHint('removeUnplaced')] : [])];
  return [
    startHint(frame, pending, ordinal),
    ...(name === memberName(ordinal) ? [] : [procedureHint('otherName', [ordinal], name)]),
  ];
}

/** Says whether the machine of an added member is being started. */
function startHint(frame: Frame, pending: readonly Action[], ordinal: number): ProcedureHint {
  const member = frame.members[ordinal - 1];
  const canStart = member?.health !== 'up' && !member?.isDestroyed;
  if (!canStart || !pending.some((action) => action.type === 'restart' && action.member === ordinal))
    return procedureHint('notStarted', [ordinal]);
  return procedureHint(hasData(member) ? 'wipedAndStarted' : 'started', [ordinal]);
}
