/** The Chinese phrases that the explanations' sentence tables share. */
import type { QuorumTally } from '../../view/index.ts';
import type { Wording } from '../en/whyWording.ts';

export function names(members: readonly number[], { name }: Wording): string {
  return members.map(name).join('、');
}

export function quorum({ counts }: QuorumTally): string {
  const [first, second] = counts.map(({ needed, voters }) => `${voters} 个节点中的 ${needed} 个`);
  return second === undefined ? `多数派需要 ${first}` : `联合共识同时需要旧配置 ${first}和新配置 ${second}`;
}

/** Follows a count, and says whether it makes a quorum. @param unit the measure word of what was counted */
export function againstQuorum(tally: QuorumTally, unit = '个'): string {
  if (tally.counts.length > 1) return `而${quorum(tally)}`;
  const shortfall = unit === '票' ? '不够' : '凑不够';
  return `${tally.isMet ? '达到了' : shortfall}多数派所需的 ${tally.limiting.needed} ${unit}`;
}

/** @param noun includes its measure word */
export function counted({ members }: QuorumTally, noun: string, wording: Wording): string {
  return `${members.length} ${noun}${members.length === 0 ? '' : `（${names(members, wording)}）`}`;
}

export function entries(first: number, last: number): string {
  return first === last ? `条目 ${first}` : `条目 ${first}–${last}`;
}

export function position({ term, index }: { readonly term: number; readonly index: number }): string {
  return `索引 ${index}（任期 ${term}）`;
}

/** Names an entry as a noun, where `position` names its place. */
export function entryAt({ term, index }: { readonly term: number; readonly index: number }): string {
  return `条目 ${index}（任期 ${term}）`;
}

export function voteNoun(isPreVote: boolean): string {
  return isPreVote ? ' PreVote 票' : '选票';
}

export const ROLE_NAMES = {
  StateFollower: 'Follower',
  StatePreCandidate: 'PreCandidate',
  StateCandidate: 'Candidate',
  StateLeader: 'Leader',
} as const;
