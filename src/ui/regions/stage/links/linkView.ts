/** The view model of a link, and its accessible label. */

import { memberName } from '../../../../base/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import { actsAsLeader, areTogether, type Frame, isWalled } from '../../../../view/index.ts';
import type { Links } from '../../../../workers/index.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';
import type { NetworkPicture } from '../geometry/networkPicture.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { type LinkFaults, linkFaults } from '../plan/faultTexts.ts';

/**
 * How strongly an open link is drawn. `plain`: the picture has no roles, so all are alike. `down`: a member is not running.
 * `joining`: it alone joins two sides, or remains among several cut links.
 */
export type LinkEmphasis = 'leader' | 'plain' | 'quiet' | 'down' | 'joining';

/** An arrow stands away from the arc, which is around member a or around member b. */
const ARROW_FRACTIONS = [0.75, 0.25];

export interface LinkView extends LinkFaults {
  /** A wall cuts it, and is drawn in its place. */
  readonly walled: boolean;
  /** An arc marks its cut direction, so it only has an arrow for the other, at this fraction of its length. */
  readonly arrowAt: number | undefined;
  readonly emphasis: LinkEmphasis;
  /** Shows the hover controls for cutting or healing. */
  readonly showsControls: boolean;
  /** The current drag would cut it. */
  readonly wouldCut: boolean;
}

interface LinkViewOptions {
  readonly network: NetworkPicture;
  readonly showsControls: boolean;
  readonly drawn: Drawn;
  readonly messages: Messages;
  /** The links that the current drag would cut. */
  readonly draft: Links | undefined;
}

export function linkView(frame: Frame, a: number, b: number, options: LinkViewOptions): LinkView {
  const { network, showsControls, drawn, draft, messages } = options;
  const faults = linkFaults(frame, a, b, messages, drawn);
  const { cut } = faults;
  const { shape, walls, cutLinks } = network;
  const emphasis = emphasisOf(frame, [a, b], drawn.roles === true);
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
  return ends.some((end) => actsAsLeader(frame.members[end - 1])) ? 'leader' : 'quiet';
}

/** Says all that the stage draws of a link: whether it is cut, its latency and its message rules. */
export function describeLink(link: LinkFaults, messages: StageMessages): string {
  return [describeConnection(link, messages), ...describeLatencies(link, messages), ...link.rules].join(messages.comma);
}

/** The accessible name of a link's button. */
export function labelLink(link: LinkFaults, messages: StageMessages): string {
  return messages.pressLink[link.cut === 'none' ? 'cut' : 'heal'](describeLink(link, messages));
}

function describeConnection({ a, b, cut, latency }: LinkFaults, messages: StageMessages): string {
  const first = memberName(a);
  const second = memberName(b);
  const ms = latency === undefined ? undefined : latency / 1_000;
  switch (cut) {
    case 'none':
      return ms === undefined ? messages.linkOpen(first, second) : messages.linkSlow(first, second, ms);
    case 'both':
      return messages.linkCut(first, second);
    case 'forward':
      return messages.linkCutOneWay(first, second, ms);
    case 'backward':
      return messages.linkCutOneWay(second, first, ms);
  }
}

function describeLatencies({ a, b, scenarioLatencies }: LinkFaults, messages: StageMessages): readonly string[] {
  if (scenarioLatencies === undefined) return [];
  const [forward, backward] = scenarioLatencies;
  if (forward === backward) return [messages.linkLatency(forward / 1_000)];
  return [
    messages.linkLatencyOneWay(memberName(a), memberName(b), forward / 1_000),
    messages.linkLatencyOneWay(memberName(b), memberName(a), backward / 1_000),
  ];
}
