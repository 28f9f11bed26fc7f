/** Decides what a sentence may say about the network's shape. The shape itself ignores crashes and message rules. */
import { hasLink } from '../../sim/index.ts';
import { hears } from '../availability/index.ts';
import { memoize } from '../frame/discreteState.ts';
import type { Frame } from '../frame/frame.ts';
import { cutLinksAmong, cutPairs } from '../frame/links.ts';
import { presentOrdinals } from '../frame/membership.ts';
import { type NetworkShape, networkOf } from '../frame/networkShape.ts';

/** Undefined if no link is cut. A shape that would claim a connection that carries nothing gives way to the plain list of cuts. */
export const statedNetworkOf = memoize((frame: Frame): NetworkShape | undefined => {
  const otherCuts = cutLinksAmong(frame.cut, presentOrdinals(frame));
  if (otherCuts.length === 0) return undefined;
  const shape = networkOf(frame);
  return isConnectedAsShaped(frame, shape) ? shape : { type: 'links', otherCuts };
});

/**
 * Also undefined for a single cut link and for a clean split in two. Those are plain to see, so the page tells their effects
 * instead.
 */
export function complexNetworkOf(frame: Frame): NetworkShape | undefined {
  return cutPairs(frame) > 1 && !isSplitInTwo(frame) ? statedNetworkOf(frame) : undefined;
}

function isSplitInTwo(frame: Frame): boolean {
  const shape = statedNetworkOf(frame);
  return shape?.type === 'groups' && shape.groups.length === 2 && shape.otherCuts.length === 0;
}

function isConnectedAsShaped(frame: Frame, shape: NetworkShape): boolean {
  const worksBothWays = (a: number, b: number): boolean => works(frame, a, b) && works(frame, b, a);
  switch (shape.type) {
    case 'joinedByLink':
      return worksBothWays(...shape.link);
    case 'joinedByMember':
      return shape.sides.every((side) => side.some((other) => worksBothWays(shape.member, other)));
    case 'oneWay': {
      const others = presentOrdinals(frame).filter((other) => other !== shape.member);
      return others.some((other) => works(frame, shape.member, other) || works(frame, other, shape.member));
    }
    default:
      return true;
  }
}

function works(frame: Frame, from: number, to: number): boolean {
  const sender = frame.members[from - 1];
  const receiver = frame.members[to - 1];
  const hasRule = frame.faults.rules.some(({ links }) => hasLink(links, from, to));
  return sender !== undefined && receiver !== undefined && !hasRule && hears(frame, receiver, sender);
}
