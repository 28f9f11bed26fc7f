/** The place below a member: the end of its log, and its value of the key in question. */
import { endRightToLeft, printableKey, replaceControlChars } from '../../../../base/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { MAX_TEXT_LENGTH, textWidth } from '../../../core/format/textWidth.ts';
import { useMarks, useNamed } from '../../../core/selection/useMention.ts';
import { fits, MEMBER_WEIGHT, shorten, shorterPaths } from '../geometry/fitText.ts';
import type { StageLayout } from '../geometry/layout.ts';
import {
  hasOneRoleLine,
  MINI_LOG_PADDING,
  miniLogHeight,
  minValueWidth,
  valueHeight,
  valueRect,
} from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { FittedText } from './FittedText.tsx';
import { MarkOutline } from './MarkOutline.tsx';
import styles from './MemberLabel.module.css';
import type { MemberPlaceProps } from './MemberRole.tsx';
import { MiniLog } from './MiniLog.tsx';
import type { MemberView } from './memberView.ts';

type ValueView = Pick<MemberView, 'followedKey' | 'value' | 'isValueOld' | 'pendingValue'>;

/** Between the text and the sides of its box, px. */
const PADDING = 5;

export function MemberValue({ view, layout, rim }: MemberPlaceProps) {
  const messages = useMessages().stage;
  const hasValue = view.followedKey !== '' && view.health === 'up';
  const key = `value ${view.followedKey}` as const;
  const isDrawn = hasValue && valueRect(layout, { x: 0, y: 0 }) !== undefined;
  // A value that is named with members is marked only at those members.
  const members = useNamed('member');
  const isMeant = members.length === 0 || members.includes(String(view.ordinal));
  const marks = useMarks(() => (isDrawn && isMeant ? [key, `${key}=${view.value}`, `${key}=${view.pendingValue}`] : []));
  const value = hasValue ? fitValue(view, messages, layout) : undefined;
  const logHeight = miniLogHeight(layout);
  const width = value?.width ?? minValueWidth(layout);
  const height = logHeight + (value === undefined ? MINI_LOG_PADDING - 1 : valueHeight(layout));
  return (
    <>
      {view.miniLog && (
        <g transform={`translate(0 ${round(rim)})`}>
          <rect className={styles.card} x={round(-width / 2)} width={round(width)} height={height} rx={5} />
          <MiniLog member={view.ordinal} log={view.miniLog} sizes={layout} />
        </g>
      )}
      {value && <ValueBox value={value} layout={layout} top={rim + logHeight} isMarked={marks.length > 0} />}
    </>
  );
}

interface FittedValue {
  /** See `valueParts`. */
  readonly parts: readonly [string, string, string];
  readonly isOld: boolean;
  /** Of its box, and the most that its text may take; px. */
  readonly width: number;
  readonly room: number;
}

/** Undefined if the members have no room for values. */
export function fitValue(view: ValueView, messages: StageMessages, layout: StageLayout): FittedValue | undefined {
  const place = valueRect(layout, { x: 0, y: 0 });
  if (place === undefined) return undefined;
  const room = place.width - PADDING;
  const parts = valueParts(view, messages, room, layout);
  const width = Math.min(place.width, Math.max(minValueWidth(layout), textWidth(parts.join(''), layout, 500) + 2 * PADDING));
  return { parts, isOld: view.isValueOld && view.pendingValue === undefined, width, room };
}

type ValueBoxProps = Readonly<{ value: FittedValue; layout: StageLayout; top: number; isMarked?: boolean }>;

export function ValueBox({ value: { parts, isOld, width, room }, layout, top, isMarked }: ValueBoxProps) {
  const height = valueHeight(layout);
  const y = round(top + height / 2 + layout.fontSize * 0.35);
  return (
    <g className={styles.value} data-member-value data-mentioned={isMarked || undefined} data-old={isOld}>
      {isMarked && <MarkOutline x={-width / 2} y={top} width={width} height={height} rx={5} />}
      {(isOld || !layout.miniLog) && <rect x={round(-width / 2)} y={round(top)} width={round(width)} height={height} rx={5} />}
      <FittedText text={parts.join('')} translate="no" y={y} maxWidth={room} layout={layout}>
        {parts[0]}
        <tspan className={styles.current}>{parts[1]}</tspan>
        <tspan className={styles.note}>{parts[2]}</tspan>
      </FittedText>
    </g>
  );
}

/** The share of its room that a value may fill. It is bold, and digits or repeated letters are wider than typical text. */
const VALUE_SHARE = 0.94;

/**
 * The value in three parts, of which the second is emphasized: `key=`, the applied value and a note that it is old; or
 * `key=applied→` and `uncommitted?`. The key is shortened first, keeping its end, which is the distinctive part.
 */
function valueParts(
  view: ValueView,
  messages: StageMessages,
  width: number,
  layout: StageLayout,
): readonly [string, string, string] {
  const { value, isValueOld, pendingValue } = view;
  const followedKey = printableKey(view.followedKey);
  const short = (text: string, beside: string, room = width) =>
    shorten(
      [replaceControlChars(text.slice(0, MAX_TEXT_LENGTH))],
      VALUE_SHARE * (room - textWidth(beside, { ...layout, charWidth: 1 }, MEMBER_WEIGHT)),
      layout,
    );
  const note = isValueOld && value !== undefined && pendingValue === undefined ? `\u00a0${messages.oldValue}` : '';
  // A narrow box has only the uncommitted value.
  const hasBoth = value !== undefined && pendingValue !== undefined && !hasOneRoleLine(layout);
  const newest =
    pendingValue === undefined ? short(value ?? '', note) : `${short(pendingValue, '?', hasBoth ? width * 0.6 : width)}?`;
  const before = hasBoth ? `${endRightToLeft(short(value, `→${newest}`))}→` : '';
  const isMissing = value === undefined && pendingValue === undefined;
  const missingText = isValueOld ? messages.missingKey : messages.noKey;
  const chars = [...followedKey].slice(-20);
  const endings = chars.slice(5).map((_, i) => `…${chars.slice(i + 1).join('')}`);
  const key =
    [followedKey, ...shorterPaths(followedKey), ...endings]
      .flatMap((each) => (isMissing ? [missingText(each), messages.noKeyShort(each)] : `${endRightToLeft(each)}=`))
      .find((each) => fits(each + before + newest + note, width / 1.03, layout)) ?? (isMissing ? messages.noValue : '');
  return [key + before, newest, note];
}
