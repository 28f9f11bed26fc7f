/** The view model of a link, and its accessible label. */

import { formatAction, type Messages } from '../../../../i18n/index.ts';
import {
  areTogether,
  type CutState,
  cutState,
  describeMessageFault,
  type Frame,
  isLeaderNow,
  isWalled,
  linkDelayOf,
  rulesBetween,
} from '../../../../view/index.ts';
import type { Links } from '../../../../workers/index.ts';
import type { NetworkPicture } from '../geometry/networkPicture.ts';
import type { StageMessages } from '../menus/menuItems.ts';

/**
 * How strongly an open link is drawn. `plain`: the picture has no roles, so all are alike. `down`: a member is not running.
 * `joining`: it alone joins two sides, or remains among several cut links.
 */
export type LinkEmphasis = 'leader' | 'plain' | 'quiet' | 'down' | 'joining';

/** An arrow stands away from the arc, which is around member a or around member b. */
const ARROW_FRACTIONS = [0.75, 0.25];

export interface LinkView {
  /** a < b, ordinals. */
  readonly a: number;
  readonly b: number;
  readonly cut: CutState;
  /** A wall cuts it, and is drawn in its place. */
  readonly walled: boolean;
  /** An arc marks its cut direction, so it only has an arrow for the other, at this fraction of its length. */
  readonly arrowAt: number | undefined;
  /** Latency in µs, if the link has been slowed. */
  readonly latency: number | undefined;
  /** Short labels of its message rules, oldest first, joined by newlines; '' if it has none. */
  readonly rules: string;
  readonly emphasis: LinkEmphasis;
  /** Shows the hover controls for cutting or healing. */
  readonly showsControls: boolean;
  /** The current drag would cut it. */
  readonly wouldCut: boolean;
}

interface LinkViewOptions {
  readonly network: NetworkPicture;
  readonly showsControls: boolean;
  readonly hasRoles: boolean;
  /** Omitted: rules are not shown. */
  readonly messages?: Messages;
  /** The links that the current drag would cut. */
  readonly draft: Links | undefined;
}

export type LinkFaults = Pick<LinkView, 'a' | 'b' | 'cut' | 'latency' | 'rules'>;

export interface LinkFacts extends Pick<Frame, 'cut' | 'environment'> {
  readonly faults: Pick<Frame['faults'], 'rules' | 'latencies'>;
}

export function linkFaults(frame: LinkFacts, a: number, b: number, messages: Messages | undefined): LinkFaults {
  const cut = cutState(frame, a, b);
  return {
    a,
    b,
    cut,
    // A fully cut link carries nothing, so its latency is not shown.
    latency: cut === 'both' ? undefined : linkDelayOf(frame, a, b),
    rules:
      cut === 'both' || messages === undefined
        ? ''
        : rulesBetween(frame.faults.rules, a, b)
            .map((rule) => ruleLabel(rule, messages))
            .join('\n'),
  };
}

export function ruleLabel(rule: Frame['faults']['rules'][number], messages: Messages): string {
  return formatAction(messages, describeMessageFault(rule), String).label[0] ?? '';
}

export function rulesOf({ rules }: Pick<LinkView, 'rules'>): readonly string[] {
  return rules === '' ? [] : rules.split('\n');
}

export function linkView(frame: Frame, a: number, b: number, options: LinkViewOptions): LinkView {
  const { network, showsControls, hasRoles, draft, messages } = options;
  const faults = linkFaults(frame, a, b, messages);
  const { cut } = faults;
  const { shape, walls, cutLinks } = network;
  const emphasis = emphasisOf(frame, [a, b], hasRoles);
  const joinsSides = shape.type === 'joinedByLink' && areTogether([shape.link], a, b);
  const remains = cut === 'none' && shape.type !== 'oneWay' && cutLinks.length > 1;
  return {
    ...faults,
    walled: isWalled({ walls }, a, b),
    arrowAt: shape.type === 'oneWay' ? ARROW_FRACTIONS[[a, b].indexOf(shape.member)] : undefined,
    emphasis: (joinsSides || remains) && emphasis !== 'down' ? 'joining' : emphasis,
    showsControls,
    wouldCut: cut !== 'both' && areTogether(draft ?? [], a, b),
  };
}

function emphasisOf(frame: Frame, ends: readonly number[], hasRoles: boolean): LinkEmphasis {
  if (ends.some((end) => frame.members[end - 1]?.health !== 'up')) return 'down';
  if (!hasRoles) return 'plain';
  return ends.some((end) => isLeaderNow(frame, end)) ? 'leader' : 'quiet';
}

/** The accessible label of a link: whether it is open, cut or slow. */
export function describeLink(
  { a, b, cut, latency }: Pick<LinkView, 'a' | 'b' | 'cut' | 'latency'>,
  name: (member: number) => string,
  messages: StageMessages,
): string {
  const ms = latency === undefined ? undefined : latency / 1_000;
  switch (cut) {
    case 'none':
      return ms === undefined ? messages.linkOpen(name(a), name(b)) : messages.linkSlow(name(a), name(b), ms);
    case 'both':
      return messages.linkCut(name(a), name(b));
    case 'forward':
      return messages.linkCutOneWay(name(a), name(b), ms);
    case 'backward':
      return messages.linkCutOneWay(name(b), name(a), ms);
  }
}
