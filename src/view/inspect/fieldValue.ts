/** The values that the inspector lists for messages and events. Each type is formatted, and linked, in its own way. */
import type { Entry, RaftRole } from '../../engine/raft/index.ts';
import { type EntryNote, type LogPosition, noteOf } from '../../sim/index.ts';
import type { Role } from '../frame/frame.ts';

export type FieldValue =
  | { readonly type: 'number' | 'term' | 'call' | 'revision' | 'time' | 'duration'; readonly value: number }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'text'; readonly value: string }
  | { readonly type: 'role'; readonly value: Role }
  /** Ordinals. */
  | { readonly type: 'members'; readonly value: readonly number[] }
  /** The first of `count` entries. */
  | { readonly type: 'entries'; readonly value: readonly LogPosition[]; readonly count: number }
  /** The first of `count` entries that have no index or term yet. */
  | { readonly type: 'proposals'; readonly value: readonly EntryNote[]; readonly count: number };

/** A message may carry thousands of entries. */
const MAX_ENTRIES = 12;

export const ROLE_OF: Readonly<Record<RaftRole, Role>> = {
  StateFollower: 'follower',
  StatePreCandidate: 'preCandidate',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
};

export const numberValue = (value: number): FieldValue => ({ type: 'number', value });
export const termValue = (value: number): FieldValue => ({ type: 'term', value });
export const textValue = (value: string): FieldValue => ({ type: 'text', value });

/** Omits the ordinal 0, which stands for no member. */
export function membersValue(...ordinals: readonly number[]): FieldValue {
  return { type: 'members', value: ordinals.filter((ordinal) => ordinal !== 0) };
}

export function proposalsValue(entries: readonly Entry[]): FieldValue {
  return { type: 'proposals', value: entries.slice(0, MAX_ENTRIES).map(noteOf), count: entries.length };
}

export function entriesValue(entries: readonly LogPosition[]): FieldValue {
  return {
    type: 'entries',
    value: entries.slice(0, MAX_ENTRIES).map(({ term, index }) => ({ term, index })),
    count: entries.length,
  };
}
