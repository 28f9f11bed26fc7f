/** The inspector's view of a member: why it has its role, its replication progress if it leads, its Raft state and its timers. */

import { offsetText } from '../../../../../base/index.ts';
import {
  clockRateOf,
  idleState,
  logEnd,
  type MemberRaftState,
  membersValue,
  numberValue,
  ROLE_OF,
  stopLabelOf,
  termValue,
  wallClockErrorOf,
} from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { useFrame, usePublishedFrame } from '../../../../core/hooks.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Pending } from '../parts/Pending.tsx';
import { Field, Fields, Note, Section } from '../parts/parts.tsx';
import { formatMs, useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { useQueryAtPlayhead } from '../parts/useQueryAtPlayhead.ts';
import { ValueField } from '../parts/Value.tsx';
import styles from '../parts/views.module.css';
import { Why } from '../why/Why.tsx';
import { ProgressTable } from './ProgressTable.tsx';

export function MemberView({ member }: { readonly member: number }) {
  const texts = useInspectorTexts().member;
  const { stage } = useMessages();
  const shown = usePublishedFrame((frame) => frame.members[member - 1]);
  const answer = useQueryAtPlayhead((run, time) => run.query('raftState', time, member));
  if (shown === undefined || answer === undefined) return <Pending isMissing={shown === undefined} />;
  const state = answer.result;
  const summary =
    state === undefined
      ? stage[shown.health === 'threw' ? 'threw' : (stopLabelOf(shown)?.type ?? idleState(shown))]
      : texts.summary(state.isLearner ? stage.learner : stage.role[ROLE_OF[state.role]], state.term);
  return (
    <InspectorView title={`${shown.name} · ${summary}`}>
      {state === undefined && <p className={styles.note}>{texts.down(logEnd(shown.log))}</p>}
      {state?.role === 'StateLeader' && <ProgressTable progress={state.progress.filter((peer) => peer.member !== member)} />}
      <Why subject={{ type: 'role', member }} />
      {state !== undefined && (
        <>
          <RaftStateFields state={state} />
          <Timers state={state} playhead={answer.playhead} />
          <Why subject={{ type: 'term', member }} />
        </>
      )}
    </InspectorView>
  );
}

function RaftStateFields({ state }: { readonly state: MemberRaftState }) {
  const { fields, member: texts } = useInspectorTexts();
  const isCampaigning = state.role === 'StateCandidate' || state.role === 'StatePreCandidate';
  return (
    <Section title={texts.state}>
      <Fields>
        <ValueField name={fields.term} value={termValue(state.term)} />
        <ValueField name={fields.vote} value={membersValue(state.vote)} />
        {isCampaigning ? (
          <>
            <ValueField name={fields.granted} value={membersValue(...state.tally.granted)} />
            <ValueField name={fields.rejected} value={membersValue(...state.tally.rejected)} />
          </>
        ) : (
          <ValueField name={fields.leader} value={membersValue(state.lead)} />
        )}
        {state.transferee !== 0 && <ValueField name={texts.transferee} value={membersValue(state.transferee)} />}
        <ValueField name={fields.lastIndex} value={numberValue(state.lastIndex)} />
        <ValueField name={fields.lastTerm} value={termValue(state.lastTerm)} />
        <ValueField name={fields.durable} value={numberValue(state.durable)} />
        <ValueField name={fields.commit} value={numberValue(state.commit)} />
        <ValueField name={fields.applied} value={numberValue(state.applied)} />
        {state.firstIndex > 1 && <ValueField name={fields.firstIndex} value={numberValue(state.firstIndex - 1)} />}
      </Fields>
    </Section>
  );
}

function Timers({ state, playhead }: { readonly state: MemberRaftState; readonly playhead: number }) {
  const texts = useInspectorTexts().member;
  const until = (time: number) => formatMs(Math.max(0, time - playhead));
  const isLeader = state.role === 'StateLeader';
  const rate = useFrame((frame) => clockRateOf(frame, state.member));
  const error = usePublishedFrame((frame) => wallClockErrorOf(frame, state.member));
  const whenDue = (time: number) => (Number.isFinite(time) ? texts.inMs(until(time)) : texts.afterStall);
  return (
    <Section title={texts.timers}>
      {state.isPaused ? (
        <Note>{texts.paused}</Note>
      ) : (
        <Fields>
          {isLeader && <Field name={texts.heartbeat}>{whenDue(state.nextTickAt)}</Field>}
          {state.checkQuorumAt > 0 && <Field name={texts.checkQuorum}>{whenDue(state.checkQuorumAt)}</Field>}
          {state.electionAt > 0 && (
            <Field name={texts.electionTimer}>
              {texts.expiresIn(until(state.electionAt), formatMs(state.electionTimeout * state.tick))}
            </Field>
          )}
          {!isLeader && !Number.isFinite(state.nextTickAt) && <Field name={texts.electionTimer}>{texts.timerStopped}</Field>}
          {!isLeader && state.lead !== 0 && (
            <Field name={texts.lastHeard}>{texts.ago(formatMs(playhead - state.leaderHeardAt))}</Field>
          )}
          {state.syncEndsAt > 0 && (
            <Field name={texts.fsync}>{Number.isFinite(state.syncEndsAt) ? whenDue(state.syncEndsAt) : texts.stalled}</Field>
          )}
          {rate !== 1 && <Field name={texts.clockRate}>×{rate}</Field>}
          {error !== 0 && <Field name={texts.wallClock}>{offsetText(error)}</Field>}
        </Fields>
      )}
    </Section>
  );
}
