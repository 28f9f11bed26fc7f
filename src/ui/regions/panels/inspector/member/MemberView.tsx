/** The inspector's view of a member: the variables of Figure 2, and then what matters in its role. */

import {
  idleState,
  type LogPosition,
  type MemberFrame,
  type MemberRaftState,
  memberRevision,
  memberState,
  membersValue,
  numberValue,
  ROLE_OF,
  raftStateIn,
  stopLabelOf,
  termValue,
} from '../../../../../view/index.ts';
import { useApp, useMessages } from '../../../../core/appContext.tsx';
import { usePublishedFrame, useRunState } from '../../../../core/hooks.ts';
import { showMemberInStore } from '../../../../core/selection/storeNavigation.ts';
import { useFigure2State } from '../../shared/useFigure2State.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Pending } from '../parts/Pending.tsx';
import { Field, Fields, LinkButton, Section } from '../parts/parts.tsx';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { useQueryAtPlayhead } from '../parts/useQueryAtPlayhead.ts';
import { ValueField } from '../parts/Value.tsx';
import { WhyLink } from '../why/WhyLink.tsx';
import { ProgressDetails, ProgressTable } from './ProgressTable.tsx';
import { Timers } from './Timers.tsx';

export function MemberView({ member }: { readonly member: number }) {
  const frame = usePublishedFrame((current) => current);
  const shown = frame.members[member - 1];
  const answer = useQueryAtPlayhead((run, time) => run.query('raftState', time, member));
  if (shown === undefined || answer === undefined) return <Pending isMissing={shown === undefined} />;
  const { result, playhead } = answer;
  if (result === undefined || shown.health !== 'up') return <StoppedMember shown={shown} isCrashPending={result !== undefined} />;
  const state = frame.time === playhead ? raftStateIn(frame, result) : result;
  return <RunningMember shown={shown} state={state} playhead={playhead} />;
}

interface StoppedProps {
  readonly shown: MemberFrame;
  /** The historian still has it running, and would explain its role. */
  readonly isCrashPending: boolean;
}

function StoppedMember({ shown, isCrashPending }: StoppedProps) {
  const texts = useInspectorTexts().member;
  const { stage } = useMessages();
  const member = shown.ordinal;
  const stored = useFigure2State(member)?.persistent;
  return (
    <InspectorView
      title={shown.name}
      subtitle={stage[shown.health === 'threw' ? 'threw' : (stopLabelOf(shown)?.type ?? idleState(shown))]}
      questions={!isCrashPending && <WhyLink subject={{ type: 'role', member }} />}
    >
      <p>{texts.down}</p>
      <Removal shown={shown} />
      {stored !== undefined && (
        <Section title={texts.onDisk}>
          <Fields layout="row">
            <PersistentFields term={stored.currentTerm} vote={stored.votedFor} last={stored.last} />
          </Fields>
        </Section>
      )}
    </InspectorView>
  );
}

function Removal({ shown }: { readonly shown: MemberFrame }) {
  const texts = useInspectorTexts().member;
  return memberState(shown) === 'removed' && <p>{texts.removed}</p>;
}

interface RunningProps {
  readonly shown: MemberFrame;
  readonly state: MemberRaftState;
  readonly playhead: number;
}

function RunningMember({ shown, state, playhead }: RunningProps) {
  const { fields, member: texts } = useInspectorTexts();
  const app = useApp();
  const { stage, data } = useMessages();
  const { member, term, vote, lastIndex, lastTerm } = state;
  const revision = usePublishedFrame((frame) => memberRevision(frame, shown));
  const hasWorker = useRunState(({ atLive, membersInWorkers = [] }) => atLive && membersInWorkers.includes(member));
  const peers = state.progress.filter((peer) => peer.member !== member);
  const hasFollowers = peers.length > 0;
  const role = state.isLearner ? stage.learner : stage.role[ROLE_OF[state.role]];
  return (
    <InspectorView
      title={shown.name}
      subtitle={texts.summary(role, term, state.isPaused)}
      links={<LinkButton onClick={() => showMemberInStore(app, member)}>{data.openStore(shown.name)}</LinkButton>}
      questions={
        <>
          <WhyLink subject={{ type: 'role', member }} />
          <WhyLink subject={{ type: 'term', member }} />
        </>
      }
      folds={[
        hasFollowers && { id: 'progress', title: texts.progress, content: <ProgressDetails peers={peers} /> },
        { id: 'disk', title: texts.disk, content: <Disk state={state} /> },
        hasFollowers && { id: 'timers', title: texts.timers, content: <Timers state={state} playhead={playhead} /> },
        hasWorker && { id: 'worker', title: texts.worker, content: <p>{texts.runsInWorker(shown.name)}</p> },
      ]}
    >
      <Removal shown={shown} />
      <Fields layout="row">
        <PersistentFields term={term} vote={vote} last={{ term: lastTerm, index: lastIndex }} />
        <ValueField name="commitIndex" value={numberValue(state.commit)} />
        <ValueField name="lastApplied" value={numberValue(state.applied)} />
        {revision !== undefined && <ValueField name="revision" value={numberValue(revision)} />}
        {state.transferee !== 0 && <ValueField name={texts.transferee} value={membersValue(state.transferee)} />}
      </Fields>
      {hasFollowers ? (
        <ProgressTable peers={peers} lastIndex={lastIndex} />
      ) : (
        <Timers state={state} playhead={playhead}>
          {state.role === 'StateCandidate' || state.role === 'StatePreCandidate' ? (
            <>
              <ValueField name={fields.granted} value={membersValue(...state.tally.granted)} />
              <ValueField name={fields.rejected} value={membersValue(...state.tally.rejected)} />
            </>
          ) : (
            <ValueField name={fields.leader} value={membersValue(state.lead)} />
          )}
        </Timers>
      )}
    </InspectorView>
  );
}

function PersistentFields({ term, vote, last }: { readonly term: number; readonly vote: number; readonly last: LogPosition }) {
  const { none, member: texts } = useInspectorTexts();
  return (
    <>
      <ValueField name="currentTerm" value={termValue(term)} />
      <ValueField name="votedFor" value={membersValue(vote)} />
      <Field name={texts.lastEntry}>{last.index === 0 ? none : texts.position(last.index, last.term)}</Field>
    </>
  );
}

function Disk({ state }: { readonly state: MemberRaftState }) {
  const { fields } = useInspectorTexts();
  return (
    <Fields>
      <ValueField name={fields.durable} value={numberValue(state.durable)} />
      {state.firstIndex > 1 && <ValueField name={fields.firstIndex} value={numberValue(state.firstIndex - 1)} />}
    </Fields>
  );
}
