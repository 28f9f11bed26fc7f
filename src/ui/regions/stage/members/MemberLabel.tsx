/** A member's label: its role, a candidate's votes, its mini log and its value of the followed key. */

import { useMessages } from '../../../core/appContext.tsx';
import { useDrawn } from '../../../core/drawn/drawnContext.ts';
import { useFrame, useRun } from '../../../core/hooks.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { hasTermInside, labelRows, MINI_LOG } from '../geometry/memberBounds.ts';
import type { Rect } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import { fits, shorten, shorterPaths } from '../geometry/textWidth.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { clientViews } from './clientViews.ts';
import { FittedText } from './FittedText.tsx';
import styles from './MemberLabel.module.css';
import { MiniLog } from './MiniLog.tsx';
import { describeVotes, type MemberView } from './memberView.ts';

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
  const needsClientRows = drawn.clients && (votes.length > 0 || layout.detail === 'client');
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
  // Without a row for the role, the term follows the value, as does the role of a leader or a candidate.
  const suffixes = [
    ...(view.role === 'follower' || role === '' ? [] : [role]),
    ...(hasTermInside(layout) || !view.showsTerm ? [] : [messages.term(view.term)]),
  ];
  const parts = valueParts(view, rows.role === undefined ? suffixes : [], messages, rect.width, layout);
  return (
    <g className={styles.label} transform={`translate(${round(rect.x)} ${round(rect.y)})`} data-member-label>
      {role !== '' && roleTop !== undefined && (
        <FittedText className={styles.role} text={role} data-quiet={view.role === 'follower'} {...row(roleTop)} />
      )}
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
      {view.followedKey !== '' && view.health === 'up' && rows.value !== undefined && (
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

/**
 * The role, followed by the term if that does not fit inside the member, or else by the votes that have no row of their own. The
 * term and the role of a leader or a candidate are condensed rather than cut.
 */
function roleLine(view: MemberView, votes: readonly string[], messages: StageMessages, width: number, layout: StageLayout): string {
  if (layout.detail === 'revision') return view.revision === undefined ? '' : messages.revision(view.revision);
  const downText = view.membership === 'joining' ? messages.joining : messages.stopped;
  const role = view.roleText || (view.health === 'up' ? '' : downText);
  const withRole = (text: string) => role + messages.comma + text;
  if (!view.showsTerm || hasTermInside(layout)) return shorten([...votes.map(withRole), role], width, layout);
  const term = messages.term(view.term);
  return role === '' ? term : shorten([role], width * 0.75, layout) + messages.comma + term;
}

/**
 * The value line in four parts, of which the second is emphasized: `key=`, the applied value and a note that it is old; or
 * `key=applied→` and `uncommitted?`. The key is shortened first, keeping its end, which is the distinctive part.
 *
 * @param suffixes for the last part: the first that fits, or else the last
 */
function valueParts(
  view: MemberView,
  suffixes: readonly string[],
  messages: StageMessages,
  width: number,
  layout: StageLayout,
): readonly [string, string, string, string] {
  const { followedKey, value, isValueOld, pendingValue } = view;
  const short = (text: string, share: number) => shorten([text], width * share, layout);
  const [before, newest, note] =
    pendingValue !== undefined
      ? [value === undefined ? '' : `${short(value, 0.43)}→`, `${short(pendingValue, 0.43)}?`, '']
      : value === undefined
        ? ['', '', '']
        : ['', short(value, 0.7), isValueOld ? `\u00a0${messages.oldValue}` : ''];
  const isMissing = value === undefined && pendingValue === undefined;
  const forms = suffixes.map((each) => messages.comma + each);
  const suffix =
    forms.find((each) => fits((isMissing ? messages.noValue : before) + newest + note + each, width, layout)) ?? forms.at(-1) ?? '';
  const chars = [...followedKey].slice(-20);
  const endings = chars.slice(5).map((_, i) => `…${chars.slice(i + 1).join('')}`);
  const key =
    [followedKey, ...shorterPaths(followedKey), ...endings]
      .map((each) => (isMissing ? messages.noKey(each) : `${each}=`))
      .find((each) => fits(each + before + newest + note + suffix, width, layout)) ?? (isMissing ? messages.noValue : '');
  return [key + before, newest, note, suffix];
}
