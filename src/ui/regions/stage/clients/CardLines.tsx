/** The lines from members to their clients' cards, and the request, response or watch event on each. */

import { useRef } from 'react';
import { hasBusyClients, hasPassed } from '../../../../view/index.ts';
import { useFrame, usePainter, useRun } from '../../../core/hooks.ts';
import { writeAttribute } from '../../../core/rendering/domWrites.ts';
import { useNamed } from '../../../core/selection/useMention.ts';
import { along, type Point, type Rect, type Segment, segmentsOf } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import { lengthOf, linkTransform } from '../links/LinkLine.tsx';
import styles from './Card.module.css';
import type { CardScene } from './cardPlace.ts';
import { type ClientCard, cardKey } from './clientCards.ts';
import type { Transit } from './clientViews.ts';
import { EventToken } from './EventToken.tsx';
import { DOT_SIZE, placeTokens } from './tokenPlace.ts';

interface CardLinesProps {
  readonly cards: readonly ClientCard[];
  readonly scene: CardScene;
  /** Tokens keep clear of these, as well as of the scene and the cards. */
  readonly taken?: readonly Rect[];
}

/** They are drawn first, so that they pass behind roles. */
export function CardLines({ cards, scene, taken }: CardLinesProps) {
  const members = useNamed('member');
  const clients = useNamed('client');
  const tokens = placeTokens(cards, scene, taken);
  return cards.map((card, position) => {
    const token = tokens[position];
    const { line, view, font } = card;
    if (line === undefined) return undefined;
    const segments = segmentsOf(line);
    // The mark of a member or a card would cover an arrowhead at the very end of the line.
    const startInset = members.includes(String(view.member)) ? 0.7 * font.fontSize : 0;
    const endInset = clients.includes(String(view.ordinal)) ? 0.4 * font.fontSize : 0;
    const way = segments.map((each, i) => ({
      from: i === 0 && startInset > 0 ? along(each, Math.min(0.5, startInset / lengthOf(each))) : each.from,
      to: i === segments.length - 1 && endInset > 0 ? along(each, Math.max(0.75, 1 - endInset / lengthOf(each))) : each.to,
    }));
    return (
      <g key={cardKey(card)} data-client-line={view.member}>
        <path className={styles.line} data-broken={view.isDisconnected} d={pathOf(segments, view.isDisconnected, font.fontSize)} />
        {view.transit && !view.isDisconnected && <MovingMark transit={view.transit} segments={way} size={font.fontSize} />}
        {token && view.arrival && <EventToken token={token} term={view.arrival.term} />}
      </g>
    );
  });
}

/** A broken line has a gap between two bars, like a cut link. */
function pathOf(segments: readonly Segment[], isBroken: boolean | undefined, size: number): string {
  const at = ({ x, y }: Point) => `${round(x)},${round(y)}`;
  return segments
    .map((segment, i) => {
      const { from, to } = segment;
      if (!isBroken || i > 0) return `M${at(from)}L${at(to)}`;
      const unit = size / lengthOf(segment);
      const dx = (from.y - to.y) * unit * 0.45;
      const dy = (to.x - from.x) * unit * 0.45;
      const halfTo = (end: Point, { x, y }: Point) =>
        `M${at(end)}L${at({ x, y })}M${at({ x: x - dx, y: y - dy })}l${at({ x: 2 * dx, y: 2 * dy })}`;
      return halfTo(from, along(segment, 0.6 - unit / 4)) + halfTo(to, along(segment, 0.6 + unit / 4));
    })
    .join('');
}

function MovingMark({
  transit,
  segments,
  size,
}: {
  readonly transit: Transit;
  readonly segments: readonly Segment[];
  readonly size: number;
}) {
  const element = useRef<SVGGElement>(null);
  const dot = DOT_SIZE * size;
  const transformAt = (time: number) => markTransform(transit, segments, size, time);
  // A painter for every frame keeps the loop from sleeping, and each move causes a layout.
  const isMoving = useFrame((frame) => !hasBusyClients(frame) && !hasPassed(frame, transit.arrivesAt));
  usePainter((run) => writeAttribute(element.current, 'transform', transformAt(run.playhead())), isMoving ? 'frame' : 'publish');
  return (
    <g ref={element} transform={transformAt(useRun().playhead())}>
      {transit.type === 'event' ? (
        <EventToken token={{ x: -dot, y: -dot / 2, width: dot, height: dot, text: '', fontSize: size }} term={transit.term ?? 0} />
      ) : (
        <TransitMark type={transit.type} size={size} />
      )}
    </g>
  );
}

/** Maps the origin onto the mark's tip at `time`. After its arrival it stays at the end of the line. */
export function markTransform(
  { type, sentAt, arrivesAt }: Transit,
  segments: readonly Segment[],
  size: number,
  time: number,
): string {
  const way = type === 'request' ? segments.map(({ from, to }) => ({ from: to, to: from })).reverse() : segments;
  const total = way.reduce((sum, segment) => sum + lengthOf(segment), 0);
  const progress = Math.max(0, Math.min(1, (time - sentAt) / Math.max(1, arrivesAt - sentAt)));
  let distance = size + progress * (total - size);
  for (const segment of way) {
    if (distance <= lengthOf(segment) || segment === way.at(-1)) return `${linkTransform(segment)} translate(${round(distance)} 0)`;
    distance -= lengthOf(segment);
  }
  return '';
}

/** An arrowhead whose tip is the origin: solid for a request, and hollow for a response. */
export function TransitMark({ type, size }: { readonly type: 'request' | 'response'; readonly size: number }) {
  const length = round(size * 0.85);
  const half = round(size * 0.45);
  return <path className={styles.transit} data-transit={type} d={`M0 0l${-length} ${-half}v${2 * half}z`} />;
}
