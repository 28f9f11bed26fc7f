/** A member's label (its role, mini log and value of the followed key) and a candidate's vote tally. */

import { useRef } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { usePainter } from '../../../core/hooks.ts';
import { writeAttribute } from '../../../core/rendering/domWrites.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { labelRows, MINI_LOG } from '../geometry/memberBounds.ts';
import type { Rect } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import { fits, shorten } from '../geometry/textWidth.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { FittedText } from './FittedText.tsx';
import styles from './MemberLabel.module.css';
import { MiniLog } from './MiniLog.tsx';
import type { MemberView } from './memberView.ts';

/** Virtual time for which a changed value stays underlined, µs. */
const UNDERLINE_DURATION = 20_000;

interface MemberLabelProps {
  readonly view: MemberView;
  readonly layout: StageLayout;
  /** Relative to the member's centre. */
  readonly rect: Rect;
  /** The role name; '' = none. */
  readonly roleText: string;
}

export function MemberLabel({ view, layout, rect, roleText }: MemberLabelProps) {
  const { scale, fontSize } = layout;
  const rows = labelRows(layout, rect);
  const row = (top: number) =>
    ({
      x: round(rows.align * rect.width),
      y: round(top + fontSize * 0.92),
      textAnchor: rows.align === 0 ? 'start' : rows.align === 1 ? 'end' : 'middle',
      maxWidth: rect.width,
      layout,
    }) as const;
  const parts = valueParts(view, useMessages().stage, rect.width, layout);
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
      {roleText !== '' && rows.role !== undefined && (
        <FittedText className={styles.role} text={shorten([roleText], rect.width, layout)} {...row(rows.role)} />
      )}
      {rows.log !== undefined && (
        <g
          transform={`translate(${round(rows.align * (rect.width - MINI_LOG.total * scale))} ${round(rows.log + 3 * scale)}) scale(${scale})`}
        >
          <MiniLog cells={view.cells} />
        </g>
      )}
      {view.followedKey !== '' && view.health === 'up' && rows.value !== undefined && (
        <FittedText
          ref={value}
          className={styles.value}
          text={parts.join('')}
          data-member-value
          data-old={view.isValueOld && view.pendingValue === undefined}
          {...row(rows.value)}
        >
          {parts[0]}
          <tspan className={styles.current}>{parts[1]}</tspan>
          <tspan className={styles.note}>{parts[2]}</tspan>
        </FittedText>
      )}
    </g>
  );
}

/**
 * The value line in three parts, of which the middle one is emphasized: `key=`, the applied value and a note that it is old; or
 * `key=applied→` and `uncommitted?`. The key is shortened first, keeping its end, which is the distinctive part.
 */
function valueParts(
  view: MemberView,
  messages: StageMessages,
  width: number,
  layout: StageLayout,
): readonly [string, string, string] {
  const { followedKey, value, isValueOld, pendingValue } = view;
  const short = (text: string, share: number) => shorten([text], width * share, layout);
  const [before, newest, note] =
    pendingValue !== undefined
      ? [value === undefined ? '' : `${short(value, 0.43)}→`, `${short(pendingValue, 0.43)}?`, '']
      : value === undefined
        ? [messages.noValue, '', '']
        : ['', short(value, 0.7), isValueOld ? `\u00a0${messages.oldValue}` : ''];
  const chars = [...followedKey].slice(-20);
  const endings = chars.slice(5).map((_, i) => `…${chars.slice(i + 1).join('')}`);
  const key =
    [followedKey, ...endings]
      .map((each) => each + (newest === '' ? ' ' : '='))
      .find((each) => fits(each + before + newest + note, width, layout)) ?? '';
  return [key + before, newest, note];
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
