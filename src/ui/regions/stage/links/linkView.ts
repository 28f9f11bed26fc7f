/** The view model of a link, and its accessible label. */
import { formatAction, type Messages } from '../../../../i18n/index.ts';
import {
  type CutState,
  cutState,
  describeMessageFault,
  type Frame,
  isLeaderNow,
  isWalled,
  linkDelayOf,
  rulesBetween,
  type WallFrame,
} from '../../../../view/index.ts';
import { positionOf, type StageLayout } from '../geometry/layout.ts';
import { crossing, type Segment } from '../geometry/primitives.ts';
import type { StageMessages } from '../menus/menuItems.ts';

/** How strongly an open link is drawn. `plain`: the picture has no roles, so all are alike. `down`: a member is not running. */
export type LinkEmphasis = 'leader' | 'plain' | 'quiet' | 'down';

export interface LinkView {
  /** a < b, ordinals. */
  readonly a: number;
  readonly b: number;
  readonly cut: CutState;
  /** A wall cuts it, and is drawn in its place. */
  readonly walled: boolean;
  /** Latency in µs, if the link has been slowed. */
  readonly latency: number | undefined;
  /** Short labels of its message rules, oldest first, joined by newlines; '' if it has none. */
  readonly rules: string;
  readonly emphasis: LinkEmphasis;
  /** Shows the hover controls for cutting or healing. */
  readonly showsControls: boolean;
  /** The wall that is being drawn would cut it. */
  readonly wouldCut: boolean;
}

interface LinkViewOptions {
  readonly layout: StageLayout;
  readonly showsControls: boolean;
  readonly hasRoles: boolean;
  /** Omitted: rules are not shown. */
  readonly messages?: Messages;
  /** The wall that is being drawn. */
  readonly draft: Segment | undefined;
  /** The walls that are drawn. */
  readonly walls: readonly Pick<WallFrame, 'links'>[];
}

export type LinkFaults = Pick<LinkView, 'a' | 'b' | 'cut' | 'latency' | 'rules'>;

export function linkFaults(frame: Frame, a: number, b: number, messages: Messages | undefined): LinkFaults {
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
            .map((rule) => formatAction(messages, describeMessageFault(rule), String).label[0] ?? '')
            .join('\n'),
  };
}

export function linkView(frame: Frame, a: number, b: number, options: LinkViewOptions): LinkView {
  const { layout, showsControls, hasRoles, draft, walls, messages } = options;
  const faults = linkFaults(frame, a, b, messages);
  const { cut } = faults;
  return {
    ...faults,
    walled: cut === 'both' && isWalled({ walls }, a, b),
    emphasis: emphasisOf(frame, [a, b], hasRoles),
    showsControls,
    wouldCut:
      draft !== undefined &&
      crossing({ from: positionOf(layout, a), to: positionOf(layout, b) }, draft) !== undefined &&
      cut !== 'both',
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
