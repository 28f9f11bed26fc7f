/**
 * A member's role as a small icon in the stage's shapes: crowned disc (leader), ring (follower), split ring (candidate), dashes
 * (down).
 */
import type { Messages } from '../../../../i18n/index.ts';
import type { Health, LeaderMarkStyle, MemberState, Role } from '../../../../view/index.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import styles from './RoleGlyph.module.css';

export interface MemberSummary {
  readonly name: string;
  readonly health: Health;
  readonly role: Role;
  readonly term: number;
  readonly leaderMark: LeaderMarkStyle;
  /** Undefined in the operator view, where roles are found out with `endpoint status`. */
  readonly state: MemberState | undefined;
  /** The letter of its group. Undefined without a partition, and in the operator view. */
  readonly side?: string | undefined;
}

export function RoleGlyph({ summary }: { readonly summary: MemberSummary }) {
  const { health, role, term, leaderMark, state } = summary;
  if (state === undefined) return undefined;
  const look = health === 'up' ? role : 'stopped';
  const hasLeaderMark = look === 'leader' && leaderMark !== 'none';
  return (
    <svg className={styles.glyph} viewBox="0 0 18 22" data-look={look} data-hue={termHue(term)} aria-hidden="true">
      {hasLeaderMark && (
        <path
          className={styles.leaderMark}
          data-leader-mark={leaderMark}
          d="M4.9 8.2L3.8 2.6L7.1 5.2L9 .9L10.9 5.2L14.2 2.6L13.1 8.2Z"
        />
      )}
      <circle className={styles.body} cx="9" cy={hasLeaderMark ? 14.5 : 11.5} r={hasLeaderMark ? 6 : 5} />
    </svg>
  );
}

/** The translated name of a member's role or state. */
export function roleName({ chrome: { roles } }: Messages, { state, leaderMark }: MemberSummary): string {
  return state === undefined ? '' : roles[state === 'leader' && leaderMark === 'stale' ? 'stale' : state];
}

/** A member's name with its role, if that is known. */
export function memberTitle(messages: Messages, summary: MemberSummary): string {
  return summary.state === undefined ? summary.name : messages.panels.member(summary.name, roleName(messages, summary));
}
