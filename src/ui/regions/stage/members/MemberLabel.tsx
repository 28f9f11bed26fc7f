/** The label beside or below a member: its role, vote tally, mini log and its value of the followed key. */
import { useRef } from 'react';
import { estimateTextWidth } from '../../../components/format/estimateTextWidth.ts';
import { usePainter } from '../../../core/hooks.ts';
import { writeAttribute } from '../../../core/rendering/domWrites.ts';
import type { MemberPosition, StageLayout } from '../geometry/layout.ts';
import { labelOrigin, MINI_LOG, ROLE_LINE } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './MemberLabel.module.css';
import { MiniLog } from './MiniLog.tsx';
import type { MemberView } from './memberView.ts';

/** Virtual time for which a changed value stays underlined, µs. */
const UNDERLINE_DURATION = 20_000;

export function MemberLabel({
  view,
  layout,
  place,
}: {
  readonly view: MemberView;
  readonly layout: StageLayout;
  readonly place: MemberPosition;
}) {
  const { scale, charWidth, radius } = layout;
  const granted = view.votes.filter((vote) => vote === 'granted').length;
  const pill = view.votes.length > 1;
  // On a crowded phone stage the role line would overlap a neighbour; the split ring and the tally show the role anyway.
  const word = pill && layout.narrow && layout.members.length > 5 ? '' : view.word;
  const { side, isLevel } = place;
  const isBelow = side === 'below';
  const origin = labelOrigin(layout, place, pill && isBelow);
  const anchor = isBelow ? 'middle' : side === 'left' ? 'end' : 'start';
  const textX = isBelow ? (MINI_LOG.total / 2) * scale : side === 'left' ? MINI_LOG.total * scale : 0;
  const wordY = word === '' ? 0 : ROLE_LINE * scale;
  const text = pairText(view.followedKey, view.value ?? '–');
  const value = useRef<SVGTextElement>(null);
  const seen = useRef({ index: view.valueIndex, at: Number.NEGATIVE_INFINITY, time: 0 });
  usePainter((run) => {
    const time = run.playhead();
    const last = seen.current;
    // Underlines only values applied during playback, not after a seek.
    if (last.index !== view.valueIndex) {
      const ran = time >= last.time && time - last.time < 200_000;
      seen.current = { index: view.valueIndex, at: ran && view.valueIndex > last.index ? time : Number.NEGATIVE_INFINITY, time };
    } else last.time = time;
    const since = time - seen.current.at;
    writeAttribute(value.current, 'data-fresh', String(since >= 0 && since < UNDERLINE_DURATION));
  });
  const beside = (estimateTextWidth(word) * 7.6 * charWidth + 8) * scale + pillWidth(view.needed, scale) / 2;
  const dots = side === 'right' && !isLevel ? { x: origin.x + beside, y: origin.y + 8 * scale } : { x: 0, y: radius + 13 * scale };
  return (
    <>
      {pill && (
        <g transform={`translate(${round(dots.x)} ${round(dots.y)})`} data-tally>
          <TallyPill have={granted} need={view.needed} scale={scale} />
        </g>
      )}
      <g
        className={styles.label}
        transform={`translate(${round(origin.x)} ${round(origin.y + (isLevel && word === '' ? (ROLE_LINE / 2) * scale : 0))})`}
      >
        {word !== '' && (
          <text className={styles.word} x={textX} y={round(13 * scale)} textAnchor={anchor} fontSize={14 * scale}>
            {word}
          </text>
        )}
        <g transform={`translate(0 ${wordY}) scale(${scale})`}>
          <MiniLog cells={view.cells} />
        </g>
        {view.followedKey !== '' && view.health === 'up' && (
          <text
            ref={value}
            className={styles.value}
            x={textX}
            y={round(wordY + (MINI_LOG.height + 16) * scale)}
            textAnchor={anchor}
            fontSize={13 * scale}
            data-missing={view.value === undefined}
          >
            {text.key}=
            {view.value === undefined ? <tspan>{text.value}</tspan> : <tspan className={styles.have}>{text.value}</tspan>}
          </text>
        )}
      </g>
    </>
  );
}

/**
 * Shortens `key=value` to 16 characters, keeping the end of the key and the start of the value, which are the distinctive parts.
 */
function pairText(key: string, value: string): { readonly key: string; readonly value: string } {
  const shortValue = value.length > 9 ? `${value.slice(0, 8)}…` : value;
  const maxKeyLength = 15 - shortValue.length;
  return { key: key.length > maxKeyLength ? `…${key.slice(-(maxKeyLength - 1))}` : key, value: shortValue };
}

/** Radius of a tally dot and the gap between two, px. */
const DOT = { r: 5, gap: 4 } as const;

function pillWidth(need: number, scale: number): number {
  return (need * 2 * DOT.r + (need - 1) * DOT.gap + DOT.r * 3) * scale;
}

export function TallyPill({ have, need, scale }: { readonly have: number; readonly need: number; readonly scale: number }) {
  const r = DOT.r * scale;
  const gap = DOT.gap * scale;
  const outer = pillWidth(need, scale);
  const width = outer - r * 3;
  return (
    <>
      <rect className={styles.pill} x={-outer / 2} y={-r * 1.8} width={outer} height={r * 3.6} rx={r * 1.8} />
      {Array.from({ length: need }, (_, i) => (
        <circle
          // biome-ignore lint/suspicious/noArrayIndexKey: dots have no identity other than their position
          key={i}
          className={styles.dot}
          data-filled={i < have}
          cx={-width / 2 + r + i * (2 * r + gap)}
          r={i < have ? r : r - 1}
        />
      ))}
    </>
  );
}
