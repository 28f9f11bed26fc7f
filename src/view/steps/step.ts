/** Defines a step of Next step and Previous step. */
import type { EventRef, SimTime } from '../../sim/index.ts';
import type { MessageOutcome } from '../frame/messageOutcome.ts';
import type { PhaseVisit } from '../phases/visitPhase.ts';
import type { Decision } from '../rules/decision.ts';
import type { EventReason } from '../why/reasons.ts';
import type { StepUse } from './stepUse.ts';

export interface PlaybackStep {
  readonly at: SimTime;
  /** What its words speak of. */
  readonly subject: StepSubject;
  /** All that its members have decided, the most instructive first. Each has its marks. */
  readonly decided: readonly StepDecision[];
  /** For the Rules panel: one for each member, with the fsyncs since the step before. The subject's is the first. */
  readonly decisions: readonly Decision[];
  /** Set if the step stands for a phase that the user has chosen. */
  readonly visit?: PhaseVisit;
  /** The step before, so that the words can differ from that one's. Undefined: there is none nearby. */
  readonly previous: { readonly at: SimTime; readonly subject: StepSubject } | undefined;
}

export interface StepDecision extends Decision {
  /** The use of a rule that makes it a step. */
  readonly use: StepUse;
  /** The sender of the message that the member has handled; 0 if it has handled none. */
  readonly from: number;
}

export type StepSubject =
  /** Decisions that one sentence describes, in the order of their members. The compared values may differ. */
  | { readonly type: 'decision'; readonly alike: readonly [StepDecision, ...StepDecision[]] }
  /** `client` is 0 unless a client acts or gets a response. `call` is the call whose result that is, unless it is a watch event. */
  | {
      readonly type: 'event';
      readonly ref: EventRef;
      readonly reason: EventReason;
      readonly client: number;
      readonly call?: number;
      /** The event is the receipt of a delayed or repeated message that changed nothing. */
      readonly ignored?: MessageOutcome;
    };
