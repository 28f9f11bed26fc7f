/** A member's keys with their versions, whose store is shown by default, and which log entry created which revision. */

import { committedTerm } from '../facts/fate.ts';
import { highestTermLeader } from '../facts/leader.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';

/** One change of a key. A deletion has version 0. */
export interface PastVersion {
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  /** Decoded as UTF-8, and truncated if long. */
  readonly value: string;
  /** Hex without leading zeroes; '' = none. */
  readonly lease: string;
}

export interface PastKey {
  readonly key: string;
  /** The uncompacted versions, oldest first. */
  readonly versions: readonly PastVersion[];
  /** There are older ones that are not listed. */
  readonly isCut: boolean;
}

/** A member's store at one time, with its uncompacted versions. */
export interface PastStore {
  readonly isUp: boolean;
  readonly revision: number;
  /** Reads below it fail; -1 = never compacted. */
  readonly compactRevision: number;
  /** The first few hundred keys with the requested prefix, in byte order. */
  readonly keys: readonly PastKey[];
  /** Keys with that prefix, those not listed included. */
  readonly keyCount: number;
}

/** The log entry and call that created a revision. */
export interface RevisionOrigin {
  readonly term: number;
  readonly index: number;
  /** 0 = none is known. */
  readonly call: number;
}

/** Ordinal of the running member that has applied most. Among equals it is the leader, which also applies the next entry first. */
export function defaultStoreMember(frame: Frame): number {
  const rankOf = ({ health, former, appliedIndex }: MemberFrame) =>
    health !== 'up' ? -2 : former === undefined ? appliedIndex : -1;
  let best = highestTermLeader(frame);
  for (const member of frame.members) if (best === undefined || rankOf(member) > rankOf(best)) best = member;
  return best?.ordinal ?? 0;
}

/** The entry that created a revision; undefined if the trace does not contain it. */
export function entryOfRevision(frame: Frame, revision: number): RevisionOrigin | undefined {
  const index = frame.revisions.get(revision);
  if (index === undefined) return undefined;
  const term = committedTerm(frame, index);
  if (term === 0) return undefined;
  return { term, index, call: entryText(frame.texts, term, index)?.call ?? 0 };
}
