/** The data of the labels on a partition's groups. */
import {
  canAnyCommit,
  canServe,
  claimCommit,
  claimNoCommit,
  delivers,
  type Model,
  modelOf,
  reachesQuorum,
  type WithClaims,
} from './availability/index.ts';
import { islandOf } from './facts/islands.ts';
import { activeLeaders } from './facts/leader.ts';
import type { Frame, Island, MemberFrame } from './frame/frame.ts';

/**
 * Whether an island can commit under its leader, can elect a leader first, or can do neither. A label says nothing if `uncertain`.
 */
export type IslandAbility = 'commit' | 'elect' | 'none' | 'uncertain';

export function groupLabelOf(frame: Frame, island: Pick<Island, 'members'>): WithClaims & { readonly ability: IslandAbility } {
  const model = modelOf(frame);
  const members = frame.members.filter(({ ordinal }) => island.members.includes(ordinal));
  const commits = claimCommit(model, members);
  if (commits.length > 0) {
    const hasLeader = activeLeaders(frame).some((leader) => members.includes(leader) && reachesQuorum(frame, leader));
    return { ability: hasLeader ? 'commit' : 'elect', claims: commits };
  }
  const claims = claimNoCommit(model, withContacts(model, members));
  return { ability: claims.length > 0 ? 'none' : 'uncertain', claims };
}

/**
 * These members, and all that a chain of links joins to them in either direction. One direction is enough to take part in a commit:
 * a member that can only send still forwards a put, and one that can only receive still learns the commit index.
 */
function withContacts(model: Model, members: readonly MemberFrame[]): readonly MemberFrame[] {
  const maySendEntries = (from: MemberFrame, to: MemberFrame) =>
    delivers(model, 'MsgProp', from, to) !== 'no' || delivers(model, 'MsgApp', from, to) !== 'no';
  const others = model.frame.members.filter((other) => !members.includes(other));
  const contacts = others.filter((other) =>
    members.some((member) => maySendEntries(member, other) || maySendEntries(other, member)),
  );
  return contacts.length === 0 ? members : withContacts(model, [...members, ...contacts]);
}

export function islandAbility(frame: Frame, island: Island): IslandAbility {
  return groupLabelOf(frame, island).ability;
}

/** The ability of a member's island, or of the whole cluster, unless the member itself may fail to serve writes. */
export function endpointAbility(frame: Frame, member: MemberFrame): IslandAbility {
  const model = modelOf(frame);
  const serves = canServe(model, member, 'write');
  // A put that gets no response may still commit.
  if (serves === 'no' && canAnyCommit(model, withContacts(model, [member])) === 'no') return 'none';
  if (serves !== 'yes') return 'uncertain';
  const island = islandOf(frame, member.ordinal);
  return groupLabelOf(frame, island ?? { members: frame.members.map(({ ordinal }) => ordinal) }).ability;
}
