/** The data of the labels on a partition's groups. */
import {
  activeLeaders,
  canServe,
  claimCommit,
  claimNoCommit,
  modelOf,
  reachesQuorum,
  type WithClaims,
} from './availability/index.ts';
import type { Frame, Island, MemberFrame } from './frame/frame.ts';

/** Whether an island can commit under its leader, can elect a leader first, or can do neither. */
export type IslandAbility = 'commit' | 'elect' | 'none' | 'uncertain';

export function groupLabelOf(frame: Frame, island: Pick<Island, 'members'>): WithClaims & { readonly ability: IslandAbility } {
  const model = modelOf(frame);
  const members = frame.members.filter(({ ordinal }) => island.members.includes(ordinal));
  const commits = claimCommit(model, members);
  if (commits.length > 0) {
    const hasLeader = activeLeaders(frame).some((leader) => members.includes(leader) && reachesQuorum(frame, leader));
    return { ability: hasLeader ? 'commit' : 'elect', claims: commits };
  }
  const claims = claimNoCommit(model, members);
  return { ability: claims.length > 0 ? 'none' : 'uncertain', claims };
}

export function islandAbility(frame: Frame, island: Island): IslandAbility {
  return groupLabelOf(frame, island).ability;
}

/** The ability of a member's island, or of the whole cluster, unless the member itself may fail to serve writes. */
export function endpointAbility(frame: Frame, member: MemberFrame): IslandAbility {
  const serves = canServe(modelOf(frame), member, 'write');
  if (serves !== 'yes') return serves === 'no' ? 'none' : 'uncertain';
  const island = frame.islands.find(({ members }) => members.includes(member.ordinal));
  return groupLabelOf(frame, island ?? { members: frame.members.map(({ ordinal }) => ordinal) }).ability;
}
