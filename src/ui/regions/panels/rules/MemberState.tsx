/** The variables of Figure 2's State box on one member, and what a crash would lose. Its height does not depend on the values. */

import { shallow } from 'zustand/vanilla/shallow';
import { memberName } from '../../../../base/index.ts';
import { formatRange } from '../../../../i18n/index.ts';
import { type Figure2State, type MemberFrame, membershipStatusOf } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import { MemberSelect } from '../shared/MemberSelect.tsx';
import { QueryPending } from '../shared/QueryPending.tsx';
import { useFigure2State } from '../shared/useFigure2State.ts';
import styles from './MemberState.module.css';

/** As many as fit a column of the maximized panel. */
const PEERS_PER_TABLE = 4;

export function MemberState({ member: requested }: { readonly member: number }) {
  const texts = useMessages().rules.state;
  const answer = useFigure2State(requested);
  // The name changes together with the values.
  const { member = requested, running: state, persistent: stored } = answer ?? {};
  const voteOf = (vote: number) => (vote === 0 ? texts.none : memberName(vote));

  const persistent = {
    currentTerm: stored?.currentTerm,
    votedFor: stored && voteOf(stored.votedFor),
    'log[]': stored && (stored.last.index === 0 ? texts.empty : texts.logEnd(stored.last.index, stored.last.term)),
  };
  const volatile = {
    commitIndex: state?.commitIndex ?? (stored && texts.lost),
    lastApplied: state?.lastApplied ?? (stored && texts.lost),
  };

  function lostInCrash({ currentTerm, votedFor, afterCrash }: Figure2State): string[] {
    const isTermLost = afterCrash.currentTerm !== currentTerm;
    return [
      isTermLost && `currentTerm ${currentTerm}`,
      votedFor !== 0 && (isTermLost || afterCrash.votedFor !== votedFor) && `votedFor ${voteOf(votedFor)}`,
      afterCrash.lostEntries !== undefined && `log[${formatRange(afterCrash.lostEntries)}]`,
    ].filter((part) => part !== false);
  }

  const lost = state === undefined ? [] : lostInCrash(state);
  return (
    <div className={styles.state}>
      <div className={styles.member}>
        <MemberSelect member={member} defaultText={texts.followDecision} />
      </div>
      <Variables title={texts.persistent} values={persistent} />
      <Variables title={texts.volatile} values={volatile} />
      <PeerIndexes member={member} peers={state?.peers ?? []} />
      <p className={styles.crash} data-loses={lost.length > 0 || undefined}>
        {answer === undefined ? (
          <QueryPending />
        ) : state === undefined ? (
          texts.down(memberName(member))
        ) : (
          texts.crash(memberName(member), lost)
        )}
      </p>
    </div>
  );
}

function Variables({ title, values }: { readonly title: string; readonly values: Record<string, string | number | undefined> }) {
  return (
    <div className={styles.group}>
      <h4>{title}</h4>
      <dl>
        {Object.entries(values).map(([name, value = '–']) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** Has a column for every other member of the cluster, also while this one is not the leader. */
function PeerIndexes({ member, peers }: Pick<Figure2State, 'member' | 'peers'>) {
  const texts = useMessages().rules.state;
  const hasColumn = (other: MemberFrame) =>
    membershipStatusOf(other) !== 'removed' || peers.some((peer) => peer.member === other.ordinal);
  const ordinals = useFrame((frame) => frame.members.filter(hasColumn).map(({ ordinal }) => ordinal), shallow);
  const others = ordinals.filter((other) => other !== member);
  const tables = others.flatMap((_, i) => (i % PEERS_PER_TABLE === 0 ? [others.slice(i, i + PEERS_PER_TABLE)] : []));
  return tables.map((columns) => (
    <table key={columns[0]} className={styles.peers}>
      <tbody>
        <tr>
          <td>{texts.leaderOnly}</td>
          {columns.map((other) => (
            <th key={other} scope="col">
              {memberName(other)}
            </th>
          ))}
        </tr>
        {(['nextIndex', 'matchIndex'] as const).map((field) => (
          <tr key={field}>
            <th scope="row">{field}[]</th>
            {columns.map((other) => (
              <td key={other}>{peers.find((peer) => peer.member === other)?.[field] ?? '–'}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  ));
}
