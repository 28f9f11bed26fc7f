/** The types of the explanations' sentence tables, and the English phrases that they share. */
import type { ActionDescription, QuorumTally, Reason, ReasonOf, Remedy, RuleUse } from '../../view/index.ts';
import { list, plural } from './lists.ts';

export interface Wording {
  name(member: number): string;
  clock(time: number): string;
  action(action: ActionDescription): string;
  advice(remedies: readonly Remedy[]): string;
  /** The full sentence about a member's use of a rule; empty without one. */
  decision(member: number, use: RuleUse | undefined): string;
}

/** The first sentence must be complete in itself, because a chain shows only that one. */
export type Sentences = readonly [summary: string, detail?: string];

export type SentenceTable<R extends Reason> = {
  readonly [Type in R['type']]: (reason: ReasonOf<Type>, wording: Wording) => Sentences;
};

export { roundedDurationText as duration } from '../../base/index.ts';

export function names(members: readonly number[], { name }: Wording): string {
  return list(members.map(name));
}

/** "a quorum is 3 of 5" */
export function quorum({ counts }: QuorumTally): string {
  const [first, second] = counts.map(({ needed, voters, side }) => `${needed} of ${side ? 'the ' : ''}${voters}`);
  return second === undefined ? `a quorum is ${first}` : `a joint quorum is ${first} old voters and ${second} new ones`;
}

/** "2 votes (n1 and n3)" or "no votes" */
export function counted({ members }: QuorumTally, noun: string, wording: Wording): string {
  return members.length === 0 ? `no ${noun}s` : `${plural(members.length, noun)} (${names(members, wording)})`;
}

/** "entry 4" or "entries 4–6" */
export function entries(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first}–${last}`;
}

/** "index 7 (term 2)" */
export function position({ term, index }: { readonly term: number; readonly index: number }): string {
  return `index ${index} (term ${term})`;
}

export function voteNoun(isPreVote: boolean): string {
  return isPreVote ? 'pre-vote' : 'vote';
}

export const ROLE_NAMES = {
  StateFollower: 'follower',
  StatePreCandidate: 'pre-candidate',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
} as const;
