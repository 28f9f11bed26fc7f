/** The live page's member cards, built from each member's Status response. Values that the API does not give show as unknown. */

import { useMessages } from '../../core/appContext.tsx';
import { formatSize } from '../../core/format/formatSize.ts';
import { useStore } from '../../core/hooks.ts';
import { RoleGlyph } from '../../regions/console/endpoint/RoleGlyph.tsx';
import type { MemberStatus } from './clusterStatus.ts';
import styles from './LivePage.module.css';
import type { LiveClusterProps } from './liveCluster.ts';

export function MemberCards({ live }: LiveClusterProps) {
  const messages = useMessages().live;
  const members = useStore(live.state, ({ cluster }) => cluster?.members);
  return (
    <section className={styles.members} aria-label={messages.parts.members}>
      {members === undefined ? <p className={styles.secondary}>{messages.connecting}</p> : null}
      {members?.length === 0 && <p className={styles.secondary}>{messages.noResponse}</p>}
      <ul>
        {members?.map((member) => (
          <MemberCard key={member.id} member={member} />
        ))}
      </ul>
      <p className={styles.secondary}>{messages.notVisible}</p>
    </section>
  );
}

function MemberCard({ member }: { readonly member: MemberStatus }) {
  const messages = useMessages().live.member;
  const { id, name, status, lag, errorText } = member;
  const isLeader = status?.leader === id;
  const role = roleOf(member);
  const summary = {
    name,
    health: status === undefined ? 'stopped' : 'up',
    role: isLeader ? 'leader' : 'follower',
    term: status?.raftTerm ?? 0,
    leaderMark: isLeader ? 'current' : 'none',
    state: isLeader ? 'leader' : 'follower',
  } as const;
  const facts = [
    [messages.health, status && (errorText === '' ? messages.healthy : messages.unhealthy)],
    [messages.version, status?.version],
    [messages.term, status?.raftTerm],
    [messages.index, status?.raftIndex],
    [messages.lag, status && messages.behind(lag)],
    [messages.size, status && formatSize(status.dbSize)],
  ] as const;
  return (
    <li className={styles.member} data-member={name} data-role={role}>
      <p className={styles.identity}>
        <RoleGlyph summary={summary} />
        <b>{name}</b>
        <span>{messages[role]}</span>
      </p>
      <dl>
        {facts.map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd data-unknown={value === undefined || undefined}>{value ?? messages.unknown}</dd>
          </div>
        ))}
      </dl>
      {errorText !== '' && <p className={styles.error}>{errorText}</p>}
    </li>
  );
}

function roleOf({ id, status, isLearner }: MemberStatus): 'silent' | 'alone' | 'leads' | 'learner' | 'follows' {
  if (status === undefined) return 'silent';
  const hasNoLeader = /^0*$/.test(status.leader);
  if (hasNoLeader) return 'alone';
  if (status.leader === id) return 'leads';
  return isLearner ? 'learner' : 'follows';
}
