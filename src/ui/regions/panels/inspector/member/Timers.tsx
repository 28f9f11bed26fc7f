/** A running member's timers and clock. */
import type { ReactNode } from 'react';
import { offsetText } from '../../../../../base/index.ts';
import { clockRateOf, type MemberRaftState, wallClockErrorOf } from '../../../../../view/index.ts';
import { useFrame, usePublishedFrame } from '../../../../core/hooks.ts';
import { Field, Fields, Note } from '../parts/parts.tsx';
import { formatMs, useInspectorTexts } from '../parts/useInspectorTexts.ts';

interface TimersProps {
  readonly state: MemberRaftState;
  readonly playhead: number;
  /** Fields that stand before the timers. */
  readonly children?: ReactNode;
}

export function Timers({ state, playhead, children }: TimersProps) {
  const texts = useInspectorTexts().member;
  const until = (time: number) => formatMs(Math.max(0, time - playhead));
  const isLeader = state.role === 'StateLeader';
  const rate = useFrame((frame) => clockRateOf(frame, state.member));
  const error = usePublishedFrame((frame) => wallClockErrorOf(frame, state.member));
  const whenDue = (time: number) => (Number.isFinite(time) ? texts.inMs(until(time)) : texts.afterStall);
  if (state.isPaused)
    return (
      <>
        <Fields>{children}</Fields>
        <Note>{texts.paused}</Note>
      </>
    );
  return (
    <Fields>
      {children}
      {isLeader && <Field name={texts.heartbeat}>{whenDue(state.nextTickAt)}</Field>}
      {state.checkQuorumAt > 0 && <Field name={texts.checkQuorum}>{whenDue(state.checkQuorumAt)}</Field>}
      {state.electionAt > 0 && (
        <Field name={texts.electionTimer}>
          {texts.expiresIn(until(state.electionAt), formatMs(state.electionTimeout * state.tick))}
        </Field>
      )}
      {!isLeader && !Number.isFinite(state.nextTickAt) && <Field name={texts.electionTimer}>{texts.timerStopped}</Field>}
      {!isLeader && state.lead !== 0 && <Field name={texts.lastHeard}>{texts.ago(formatMs(playhead - state.leaderHeardAt))}</Field>}
      {state.syncEndsAt > 0 && (
        <Field name={texts.fsync}>{Number.isFinite(state.syncEndsAt) ? whenDue(state.syncEndsAt) : texts.stalled}</Field>
      )}
      {rate !== 1 && <Field name={texts.clockRate}>×{rate}</Field>}
      {error !== 0 && <Field name={texts.wallClock}>{offsetText(error)}</Field>}
    </Fields>
  );
}
