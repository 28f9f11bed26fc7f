/** The types of the network's shape and of its changes. `networkShape.ts` and `networkChange.ts` compute them. */
import type { Links } from '../../sim/index.ts';

type Group = readonly number[];

/** Groups, and the members in each, are sorted by ordinal. */
export type Groups = readonly Group[];

export type Outline =
  /** No message passes between two groups, in either direction. */
  | { readonly type: 'groups'; readonly groups: Groups }
  /** All links within a side work, and so does one between the sides. Its lower ordinal is first. */
  | { readonly type: 'joinedByLink'; readonly sides: readonly [Group, Group]; readonly link: Links[number] }
  /** All links within a side work, and so do all those of one member, which is on neither side. */
  | { readonly type: 'joinedByMember'; readonly sides: readonly [Group, Group]; readonly member: number }
  /** Every link of one member works in the same single direction. */
  | { readonly type: 'oneWay'; readonly member: number; readonly canOnly: 'send' | 'receive' }
  /** Anything else. Without `otherCuts`, the network is whole. */
  | { readonly type: 'links' };

export type NetworkShape = Outline & {
  /** The directed links that are cut besides those that the type implies, such as a link within a group. */
  readonly otherCuts: Links;
};

export type NetworkChange =
  /** One member left its group for that of the members `to`. */
  | { readonly type: 'moved'; readonly member: number; readonly to: readonly number[] }
  /** Cuts have formed these groups. */
  | { readonly type: 'partitioned'; readonly groups: Groups }
  /** Anything else. Both lists are empty if the actions had no effect, or cancelled each other. After `all`, no link is cut. */
  | { readonly type: 'links'; readonly cut: Links; readonly healed: Links | 'all' };

export interface NetworkEffect {
  readonly change: NetworkChange;
  /** The shape that resulted, if it needs words (`complexNetworkOf`). */
  readonly shape: NetworkShape | undefined;
}
