/** The variables of Figure 2's State box on one member, and what a crash would lose. Its height does not depend on the values. */
import { formatRange, rulesMessages } from '../../../../i18n/index.ts';
import type { Figure2State } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useFrameValue } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/useHistoryQuery.ts';
import { useMemberName } from '../inspector/parts/useInspectorTexts.ts';
import { MemberSelect, usePanelMember } from '../shared/MemberSelect.tsx';
import { QueryPending } from '../shared/QueryPending.tsx';
import styles from './MemberState.module.css';

export function MemberState() {
  const texts = rulesMessages(useMessages()).state;
  const nameOf = useMemberName();
  const member = usePanelMember();
  const playhead = useFrameValue((frame) => frame.time);
  const answer = useHistoryQuery(`${member} ${playhead}`, async (run, time) => ({
    state: await run.query('figure2State', time, member),
  }));
  const state = answer?.state;
  const voteOf = (vote: number) => (vote === 0 ? texts.none : nameOf(vote));
  const ofPeers = (field: 'nextIndex' | 'matchIndex') =>
    state?.role === 'StateLeader' ? state.peers.map((peer) => `${nameOf(peer.member)}:${peer[field]}`).join(' ') : texts.leaderOnly;

  const persistent = {
    currentTerm: state?.currentTerm,
    votedFor: state && voteOf(state.votedFor),
    'log[]': state && (state.last.index === 0 ? texts.empty : texts.logEnd(state.last.index, state.last.term)),
  };
  const volatile = {
    commitIndex: state?.commitIndex,
    lastApplied: state?.lastApplied,
    'nextIndex[]': state && ofPeers('nextIndex'),
    'matchIndex[]': state && ofPeers('matchIndex'),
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
        <MemberSelect member={member} />
      </div>
      <Variables title={texts.persistent} values={persistent} />
      <Variables title={texts.volatile} values={volatile} />
      <p className={styles.crash} data-loses={lost.length > 0 || undefined}>
        {answer === undefined ? <QueryPending needsChunk /> : state === undefined ? texts.down : texts.crash(lost)}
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
