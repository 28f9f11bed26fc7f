/** A figure of logs, and the verdicts about it. */

export const MAX_MEMBERS = 9;
export const MAX_INDEX = 30;
export const MAX_TERM = 999_999;

/** One log; the entry of index i is at position i - 1. */
export type Terms = readonly number[];

export interface Figure {
  readonly logs: readonly Terms[];
  /** By member, whether its log is unknown. Its entry in `logs` is then empty. */
  readonly unknown?: readonly boolean[] | undefined;
  /** The highest term that has begun; undefined allows any later term. */
  readonly term?: number | undefined;
  /** By member; an empty string is no name. */
  readonly names?: readonly string[] | undefined;
  /** Shaped like `logs`; an empty string is an unknown command. */
  readonly commands?: readonly (readonly string[])[] | undefined;
}

/** Both count from 1. */
export interface Cell {
  readonly member: number;
  readonly index: number;
}

export type BrokenRule = { readonly cells: readonly Cell[] } & (
  | { readonly type: 'termsDecrease' }
  | { readonly type: 'aboveCurrentTerm' }
  | { readonly type: 'logMatching'; readonly index: number; readonly term: number }
  | { readonly type: 'termBeginsTwice'; readonly term: number }
  | { readonly type: 'noMajority'; readonly term: number }
  /** A complete search found no history. */
  | { readonly type: 'noHistory' }
);

/** One term, like a panel of Figure 8: its election, what the leader appends and replicates, and the logs afterwards. */
export interface TermStep {
  readonly term: number;
  readonly leader: number;
  /** Ascending, with the leader. */
  readonly voters: readonly number[];
  /** How many entries the leader appends. */
  readonly appended: number;
  readonly replicated: readonly { readonly member: number; readonly upTo: number }[];
  readonly logs: readonly Terms[];
}

export interface Ballot {
  readonly voter: number;
  /** Describes the candidate's log in comparison with the voter's. */
  readonly reason: 'self' | 'higherLastTerm' | 'notShorter' | 'lowerLastTerm' | 'shorter';
  readonly isGranted: boolean;
}

export interface Candidacy {
  readonly member: number;
  readonly ballots: readonly Ballot[];
  readonly canWin: boolean;
}

export interface Safety {
  /** The safe entries; their number is the highest safe index. */
  readonly prefix: Terms;
  /** For the first unsafe entry of each branch; later entries are lost with it. */
  readonly losses: readonly { readonly index: number; readonly term: number; readonly future: readonly TermStep[] }[];
}

interface Occurrence {
  readonly possible: true;
  /** An unknown log ends as one of those that it can be. */
  readonly history: readonly TermStep[];
  /** It is proven that no history ends by the highest term in the logs. Only for a figure without a current term. */
  readonly needsLaterTerm: boolean;
}

/** The verdict on logs that can occur and are all known. */
export interface FullVerdict extends Occurrence {
  readonly candidacies: readonly Candidacy[];
  readonly safety: Safety;
}

export type FigureVerdict =
  | FullVerdict
  | (Occurrence & { readonly safety?: undefined })
  | { readonly possible: false; readonly rule: BrokenRule; readonly safety?: undefined }
  | { readonly possible: undefined; readonly safety?: undefined };

export function hasUnknownLog({ unknown }: Figure): boolean {
  return unknown?.includes(true) ?? false;
}

export type FigureErrorCode =
  | 'noRows'
  | 'emptyRow'
  | 'notATerm'
  | 'missingEntry'
  | 'unclosedCommand'
  | 'badCurrentTerm'
  | 'badHeading'
  | 'ambiguousHeading'
  | 'ambiguousRule'
  | 'loneName'
  | 'notAMember'
  | 'severalMembers'
  | 'repeatedName'
  | 'unnamedRow'
  | 'numberedMembers'
  | 'indexedEntries'
  | 'commentedRow'
  | 'tooManyMembers'
  | 'tooManyEntries';

export interface FigureError {
  readonly code: FigureErrorCode;
  /** Counts from 1. */
  readonly row: number;
  /** The text that could not be read, if any. */
  readonly text?: string;
}
