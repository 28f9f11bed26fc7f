/** A member's label (its role, mini log and value of the followed key) and a candidate's vote tally. */

import { useRef } from 'react';
import { truncate } from '../../../../base/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { estimateTextWidth } from '../../../core/format/estimateTextWidth.ts';
import { usePainter } from '../../../core/hooks.ts';
import { writeAttribute } from '../../../core/rendering/domWrites.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { labelAlignment, MINI_LOG, ROLE_LINE } from '../geometry/memberBounds.ts';
import type { Rect } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './MemberLabel.module.css';
import { MiniLog } from './MiniLog.tsx';
import type { MemberView } from './memberView.ts';

/** Virtual time for which a changed value stays underlined, µs. */
const UNDERLINE_DURATION = 20_000;
/** The number of characters that fill a label's value line. */
const VALUE_LENGTH = 15;

interface MemberLabelProps {
  readonly view: MemberView;
  readonly layout: StageLayout;
  /** Relative to the member's centre. */
  readonly rect: Rect;
  /** The role name; '' = none. */
  readonly roleText: string;
}

export function MemberLabel({ view, layout: { scale, charWidth }, rect, roleText }: MemberLabelProps) {
  const align = labelAlignment(rect);
  const textX = round(align.x * rect.width);
  const logX = round(align.x * (rect.width - MINI_LOG.total * scale));
  const logY = round(ROLE_LINE * scale * (roleText === '' ? align.y : 1));
  const { memberValue } = useMessages().stage;
  // The placeholder reserves the width of the message for a missing key.
  const text = pairText(view.followedKey, view.value ?? 'not set');
  const valueLine = view.value === undefined ? memberValue(text.key, undefined) : `${text.key}=${text.value}`;
  const value = useRef<SVGTextElement>(null);
  const seen = useRef({ index: view.valueIndex, at: Number.NEGATIVE_INFINITY, time: 0 });
  usePainter((run) => {
    const time = run.playhead();
    const last = seen.current;
    // Underlines only values applied during playback, not after a seek.
    if (last.index !== view.valueIndex) {
      const isContinuous = time >= last.time && time - last.time < 200_000;
      seen.current = {
        index: view.valueIndex,
        at: isContinuous && view.valueIndex > last.index ? time : Number.NEGATIVE_INFINITY,
        time,
      };
    } else last.time = time;
    const since = time - seen.current.at;
    writeAttribute(value.current, 'data-fresh', String(since >= 0 && since < UNDERLINE_DURATION));
  });
  return (
    <g className={styles.label} transform={`translate(${round(rect.x)} ${round(rect.y)})`} data-member-label>
      {roleText !== '' && (
        <text
          className={styles.role}
          x={textX}
          y={round(13 * scale)}
          textAnchor={align.anchor}
          fontSize={14 * scale}
          // Condenses a role name that is too long for the label.
          textLength={estimateTextWidth(roleText) * 7 * charWidth * scale > rect.width ? rect.width : undefined}
          lengthAdjust="spacingAndGlyphs"
        >
          {roleText}
        </text>
      )}
      <g transform={`translate(${logX} ${logY}) scale(${scale})`}>
        <MiniLog cells={view.cells} />
      </g>
      {view.followedKey !== '' && view.health === 'up' && (
        <text
          ref={value}
          className={styles.value}
          x={textX}
          y={round(logY + (MINI_LOG.height + 16) * scale)}
          textAnchor={align.anchor}
          fontSize={13 * scale}
          // Glyph widths are rounded to pixels, so a full line could overflow the label and be cut at the stage's edge.
          textLength={estimateTextWidth(valueLine) >= VALUE_LENGTH ? rect.width : undefined}
          lengthAdjust="spacingAndGlyphs"
          data-missing={view.value === undefined}
        >
          {view.value === undefined ? valueLine : `${text.key}=`}
          {view.value !== undefined && <tspan className={styles.current}>{text.value}</tspan>}
        </text>
      )}
    </g>
  );
}

/**
 * Shortens `key=value` to `VALUE_LENGTH` characters, keeping the end of the key and the start of the value, which are the distinctive parts.
 */
function pairText(key: string, value: string): { readonly key: string; readonly value: string } {
  const shortValue = truncate(value, 9);
  const maxKeyLength = VALUE_LENGTH - 1 - shortValue.length;
  return { key: key.length > maxKeyLength ? `…${key.slice(-(maxKeyLength - 1))}` : key, value: shortValue };
}

/** A candidate's votes, inside its ring above its name: one dot per vote needed, filled if granted. */
export function VoteTally({
  view: { votes, needed },
  radius,
}: {
  readonly view: Pick<MemberView, 'votes' | 'needed'>;
  readonly radius: number;
}) {
  const granted = votes.filter((vote) => vote === 'granted').length;
  const r = radius * (needed > 3 ? 0.08 : 0.095);
  return (
    <g transform={`translate(0 ${round(-radius * 0.54)})`} data-tally>
      {Array.from({ length: needed }, (_, i) => (
        <circle
          // biome-ignore lint/suspicious/noArrayIndexKey: dots have no identity other than their position
          key={i}
          className={styles.dot}
          data-filled={i < granted}
          cx={round((i - (needed - 1) / 2) * r * 2.7)}
          r={round(r * 0.82)}
          strokeWidth={round(r * 0.4)}
        />
      ))}
    </g>
  );
}
