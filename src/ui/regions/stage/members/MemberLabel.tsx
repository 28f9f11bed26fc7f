/** A member's label: its role, a candidate's votes, its mini log and its value of the followed key. */

import { useMessages } from '../../../core/appContext.tsx';
import { textWidth } from '../../../core/format/textWidth.ts';
import { useFrame, useRun } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { clientViews } from '../clients/clientViews.ts';
import { fits, MEMBER_WEIGHT, shorten, shorterPaths } from '../geometry/fitText.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { hasTermInside, labelRows, MINI_LOG } from '../geometry/memberBounds.ts';
import type { Rect } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { FittedText } from './FittedText.tsx';
import styles from './MemberLabel.module.css';
import { MiniLog } from './MiniLog.tsx';
import { describeVotes, type MemberView } from './memberView.ts';
import { ABBREVIATIONS } from './NumberText.tsx';

interface MemberLabelProps {
  readonly view: MemberView;
  readonly layout: StageLayout;
  /** Relative to the member's centre. */
  readonly rect: Rect;
}

export function MemberLabel({ view, layout, rect }: MemberLabelProps) {
  const { scale, fontSize } = layout;
  const drawn = useDrawn();
  const allMessages = useMessages();
  const messages = allMessages.stage;
  const run = useRun();
  const votes = describeVotes(view, messages);
  const needsClientRows = drawn.clients && layout.clientLines > 0 && (votes.length > 0 || layout.detail === 'client');
  const hasClient = useFrame((frame) => needsClientRows && clientViews(frame, view.ordinal, run, allMessages).length > 0);
  const rows = labelRows(layout, rect, hasClient ? 'client' : votes.length > 0 ? 'votes' : 'plain');
  const role = roleLine(view, rows.votes === undefined && rows.role !== undefined ? votes : [], messages, rect.width, layout);
  // Without a value, the role takes that row, which is nearer to the member and farther from its clients.
  const takesValueRow = view.health !== 'up' || (!drawn.values && !rows.isBeside && rows.votes === undefined);
  const roleTop = takesValueRow ? (rows.value ?? rows.role) : rows.role;
  const row = (top: number) =>
    ({
      x: round(rows.align * rect.width),
      y: round(top + fontSize * 0.92),
      textAnchor: rows.align === 0 ? 'start' : rows.align === 1 ? 'end' : 'middle',
      maxWidth: rect.width,
      layout,
    }) as const;
  const term = termOutside(view, messages, layout);
  const hasValue = view.followedKey !== '' && view.health === 'up';
  // A term that has no room beside the role follows the value, or takes the row that is free without one.
  const movedTerm = term === undefined || (roleTop !== undefined && role.endsWith(term)) ? [] : [term];
  const freeTop = hasValue ? undefined : [rows.value, rows.role].find((top) => top !== roleTop);
  // Without a row of its own, the role of a leader or a candidate follows the value too.
  const suffixes = [...(rows.role !== undefined || view.role === 'follower' || role === '' ? [] : [role]), ...movedTerm];
  const parts = valueParts(view, suffixes, messages, rect.width, layout);
  return (
    <g className={styles.label} transform={`translate(${round(rect.x)} ${round(rect.y)})`} data-member-label>
      {role !== '' && roleTop !== undefined && (
        <FittedText className={styles.role} text={role} data-quiet={view.role === 'follower'} {...row(roleTop)} />
      )}
      {freeTop !== undefined &&
        movedTerm.map((text) => <FittedText key={text} className={styles.role} text={text} data-quiet {...row(freeTop)} />)}
      {rows.votes !== undefined && (
        <FittedText className={styles.role} text={shorten(votes, rect.width, layout)} {...row(rows.votes)} />
      )}
      {rows.log !== undefined && (
        <g
          transform={`translate(${round(rows.align * (rect.width - MINI_LOG.total * scale))} ${round(rows.log + 3 * scale)}) scale(${scale})`}
        >
          <MiniLog cells={view.cells} />
        </g>
      )}
      {hasValue && rows.value !== undefined && (
        <FittedText
          className={styles.value}
          text={parts.join('')}
          translate="no"
          data-member-value
          data-old={view.isValueOld && view.pendingValue === undefined}
          {...row(rows.value)}
        >
          {parts[0]}
          <tspan className={styles.current}>{parts[1]}</tspan>
          <tspan className={styles.note}>{parts[2]}</tspan>
          {parts[3] !== '' && <tspan className={styles.role}>{parts[3]}</tspan>}
        </FittedText>
      )}
    </g>
  );
}

/** The term of a member that is too small to have it inside. */
function termOutside(view: MemberView, messages: StageMessages, layout: StageLayout): string | undefined {
  return view.showsTerm && !hasTermInside(layout) ? messages.term(view.term) : undefined;
}

/** The role and, if there is room, the term that does not fit inside the member, or else the votes that have no row of their own. */
function roleLine(view: MemberView, votes: readonly string[], messages: StageMessages, width: number, layout: StageLayout): string {
  if (layout.detail === 'revision')
    return view.revision === undefined
      ? ''
      : shorten([messages.revision(view.revision), ABBREVIATIONS.revision + view.revision], width, layout);
  const downText = view.membership === 'joining' ? messages.joining : messages.stopped;
  const role = view.roleText || (view.health === 'up' ? '' : downText);
  const withRole = (text: string) => role + messages.comma + text;
  const term = termOutside(view, messages, layout);
  if (role === '' && term !== undefined) return term;
  return shorten([...(term === undefined ? votes : [term]).map(withRole), role], width, layout);
}

/** The share of its room that a value may fill. It is bold, and digits or repeated letters are wider than typical text. */
const VALUE_SHARE = 0.94;

/**
 * The value line in four parts, of which the second is emphasized: `key=`, the applied value and a note that it is old; or
 * `key=applied→` and `uncommitted?`. The key is shortened first, keeping its end, which is the distinctive part.
 *
 * @param suffixes for the last part: the first that fits
 */
function valueParts(
  view: MemberView,
  suffixes: readonly string[],
  messages: StageMessages,
  width: number,
  layout: StageLayout,
): readonly [string, string, string, string] {
  const { followedKey, value, isValueOld, pendingValue } = view;
  const short = (text: string, beside: string, room = width) =>
    shorten([text], VALUE_SHARE * (room - textWidth(beside, { ...layout, charWidth: 1 }, MEMBER_WEIGHT)), layout);
  const note = isValueOld && value !== undefined && pendingValue === undefined ? `\u00a0${messages.oldValue}` : '';
  const newest =
    pendingValue === undefined
      ? short(value ?? '', note)
      : `${short(pendingValue, '?', value === undefined ? width : width * 0.6)}?`;
  const before = value === undefined || pendingValue === undefined ? '' : `${short(value, `→${newest}`)}→`;
  const isMissing = value === undefined && pendingValue === undefined;
  const forms = suffixes.map((each) => messages.comma + each);
  const suffix = forms.find((each) => fits((isMissing ? messages.noValue : before) + newest + note + each, width, layout)) ?? '';
  const chars = [...followedKey].slice(-20);
  const endings = chars.slice(5).map((_, i) => `…${chars.slice(i + 1).join('')}`);
  const key =
    [followedKey, ...shorterPaths(followedKey), ...endings]
      .map((each) => (isMissing ? messages.noKey(each) : `${each}=`))
      .find((each) => fits(each + before + newest + note + suffix, width, layout)) ?? (isMissing ? messages.noValue : '');
  return [key + before, newest, note, suffix];
}
