/**
 * Data for the keys panel: each key's versions as a ribbon over revisions, and the store at any revision, from one member's store.
 */

import { entryText } from './frame/entryTexts.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import { highestTermLeader } from './frame/lookup.ts';
import { committedTerm } from './selectors/entryFate.ts';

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

/** One segment of a ribbon: the revisions during which a value was current, or the key was deleted. */
export interface RibbonBar {
  readonly kind: 'value' | 'deleted';
  /** Revision that made it. */
  readonly from: number;
  /** The revision that ended it; the store's revision + 1 for the current one. */
  readonly to: number;
  readonly isCurrent: boolean;
  readonly version: PastVersion;
}

export interface KeyRibbon {
  readonly key: string;
  readonly bars: readonly RibbonBar[];
}

/** One key at a given revision. */
export interface KeyRow {
  readonly key: string;
  readonly version: PastVersion;
  readonly isDeleted: boolean;
}

/** Ordinal of the running member that has applied most. Among equals it is the leader, which also applies the next entry first. */
export function defaultStoreMember(frame: Frame): number {
  const rankOf = ({ health, former, appliedIndex }: MemberFrame) =>
    health !== 'up' ? -2 : former === undefined ? appliedIndex : -1;
  let best = highestTermLeader(frame);
  for (const member of frame.members) if (best === undefined || rankOf(member) > rankOf(best)) best = member;
  return best?.ordinal ?? 0;
}

/** The version that was current at `revision`, which may be a deletion. Undefined if the key did not exist yet. */
export function versionAt({ versions }: PastKey, revision: number): PastVersion | undefined {
  return versions.findLast((version) => version.modRevision <= revision);
}

/** The oldest revision for which all listed keys are known; never below the compact revision. */
export function oldestReadable(store: PastStore): number {
  let oldest = Math.max(1, store.compactRevision);
  for (const { versions, isCut } of store.keys) if (isCut) oldest = Math.max(oldest, versions[0]?.modRevision ?? 0);
  return oldest;
}

/** A key's segments that overlap the revisions `from` … `to`. */
export function keyRibbon({ key, versions }: PastKey, store: PastStore, from: number, to: number): KeyRibbon {
  const bars: RibbonBar[] = [];
  versions.forEach((version, at) => {
    const next = versions[at + 1];
    const end = next?.modRevision ?? store.revision + 1;
    if (end <= from || version.modRevision > to) return;
    const kind = version.version === 0 ? 'deleted' : 'value';
    bars.push({ kind, from: version.modRevision, to: end, isCurrent: next === undefined, version });
  });
  return { key, bars };
}

/** The store at a revision, in byte order. Keys deleted by then are marked; keys created later are omitted. */
export function keyRows(store: PastStore, revision: number): readonly KeyRow[] {
  const rows: KeyRow[] = [];
  for (const key of store.keys) {
    const version = versionAt(key, revision);
    if (version !== undefined) rows.push({ key: key.key, version, isDeleted: version.version === 0 });
  }
  return rows;
}

/** The entry that created a revision; undefined if the trace does not contain it. */
export function entryOfRevision(frame: Frame, revision: number): RevisionOrigin | undefined {
  const index = frame.revisions.get(revision);
  if (index === undefined) return undefined;
  const term = committedTerm(frame, index);
  if (term === 0) return undefined;
  return { term, index, call: entryText(frame.texts, term, index)?.call ?? 0 };
}

/** The revision that an entry created; 0 = none, or not applied yet. */
export function revisionOfEntry(frame: Frame, term: number, index: number): number {
  return committedTerm(frame, index) === term ? (frame.revisionAt.get(index) ?? 0) : 0;
}
