/** The questions that can be asked about a run, and the form of their answers. Each is answered as of the playhead. */
import type { RaftRole } from '../../engine/raft/index.ts';
import type { EventRef } from '../../sim/index.ts';
import type { Citation } from '../rules/ruleTable.ts';
import type { DatedReason, EventRow, Evidence, ShortAnswer } from './evidence.ts';
import type { Reason } from './reasons.ts';

/** Members are ordinals, and times are virtual µs. */
export type WhySubject =
  /** Why the member has its role, or is not running. */
  | { readonly type: 'role'; readonly member: number }
  /** Why the member last stepped down, began to follow a leader, or began to campaign. */
  | { readonly type: 'roleChange'; readonly member: number; readonly change: RoleChange }
  /** Why the member won this term or did not. Without a term, the subject is its latest campaign. */
  | { readonly type: 'campaign'; readonly member: number; readonly term?: number }
  /** Why the member is in its term. */
  | { readonly type: 'term'; readonly member: number }
  /** Why no leader has been elected yet: the timers are running, or a candidate lacks votes. */
  | { readonly type: 'noLeader' }
  /** Why the cluster elects no leader, and what helps. It exists while the frame has an `ElectionObstacle`. */
  | { readonly type: 'noElection' }
  /** Which voters the member reaches, and why not the others. */
  | { readonly type: 'quorum'; readonly member: number }
  /** Why the member's log is behind the leader's. */
  | { readonly type: 'lag'; readonly leader: number; readonly member: number }
  /** Why the member has an alarm. */
  | { readonly type: 'alarm'; readonly member: number }
  /** Which faults are in effect, and since when. */
  | { readonly type: 'faults' }
  /** Why the event happened. This covers votes, watch events and lease expiries. */
  | { readonly type: 'event'; readonly ref: EventRef }
  /** Why a message between members was sent; later, why it was lost or how its vote request was decided. */
  | { readonly type: 'flight'; readonly flight: number; readonly sentAt: number }
  /** Why the entry is committed, uncommitted or overwritten. */
  | { readonly type: 'entry'; readonly term: number; readonly index: number }
  /** Why the request is waiting, has failed or has succeeded. */
  | { readonly type: 'call'; readonly call: number }
  /** Why the member gave its response to the request, which the client may not have received. */
  | { readonly type: 'response'; readonly call: number }
  /** Why the watch with this call number received the event of this revision: that for `key`, or else its first. */
  | { readonly type: 'watchEvent'; readonly call: number; readonly revision: number; readonly key?: string }
  /** Why the lease that this entry revokes expired. */
  | { readonly type: 'lease'; readonly term: number; readonly index: number }
  /** Why the leader of `term` won it, and `other` did not. */
  | { readonly type: 'election'; readonly term: number; readonly other: number };

export type RoleChange = 'steppedDown' | 'follows' | 'campaigns';

/** The question that an answer is headed with. It depends on the subject's state. */
export type WhyQuestion =
  | { readonly type: 'role'; readonly member: number; readonly role: MemberRoleOrHealth }
  | { readonly type: 'term'; readonly member: number; readonly term: number }
  | { readonly type: 'roleChange'; readonly member: number; readonly change: RoleChange; readonly leader: number }
  | { readonly type: 'campaign'; readonly member: number; readonly term: number; readonly outcome: 'won' | 'lost' | 'split' }
  | { readonly type: 'election'; readonly term: number; readonly winner: number; readonly other: number }
  /** 'outdated': it reaches a quorum only with voters of a later term. */
  | { readonly type: 'quorum'; readonly member: number; readonly outcome: 'reached' | 'missing' | 'outdated' }
  | { readonly type: 'lag' | 'firstTimer' | 'noLeader'; readonly member: number }
  | { readonly type: 'compare'; readonly holds: boolean }
  /** `write` names a put, delete or txn as the headline does. */
  | { readonly type: 'entry'; readonly state: EntryOutcome; readonly index: number; readonly write: string | undefined }
  | {
      readonly type: 'call';
      readonly state: 'waiting' | 'open' | 'ok' | 'read' | 'error' | 'timeout' | 'canceled';
      readonly command: string;
    }
  | { readonly type: 'vote'; readonly outcome: 'granted' | 'rejected' | 'ignored'; readonly isPreVote: boolean }
  | {
      readonly type:
        | 'sent'
        | 'lost'
        | 'messageFault'
        | 'watchEvent'
        | 'lease'
        | 'event'
        | 'alarm'
        | 'faults'
        | 'noElection'
        | 'noMajority';
    };

/** A `superseded` entry is doomed, but no leader has overwritten it yet. */
export type EntryOutcome = 'committed' | 'uncommitted' | 'superseded' | 'overwritten';

export type MemberRoleOrHealth = RaftRole | 'learner' | 'paused' | 'down';

export interface WhyStatement {
  readonly reason: Reason;
  /** Undefined where no rule is involved, as for a user's action. */
  readonly rule: Citation | undefined;
  /** Set if the reason describes the state just before this earlier time. */
  readonly asOf: number | undefined;
}

export interface WhyStep {
  readonly ref: EventRef;
  readonly reason: Reason;
}

/** A departure from Figure 2 due to PreVote (`termKept`) or CheckQuorum. For `requestIgnored`, `member` is the candidate. */
export interface OptionEffect {
  readonly type: 'stepsDown' | 'requestIgnored' | 'termKept';
  readonly member: number;
}

export interface WhyAnswer {
  readonly question: WhyQuestion;
  /** The one or two statements that answer the question. */
  readonly summary: readonly WhyStatement[];
  readonly evidence: Evidence;
  /** Every reason, in full. */
  readonly statements: readonly WhyStatement[];
  readonly optionEffects: readonly OptionEffect[];
  /**
   * Latest first. The direct cause and the user's action behind it; or, if requested, all causes back to an action, a timer or the
   * start.
   */
  readonly chain: readonly WhyStep[];
  /** The election that can be asked about next, with the members that did not win it. */
  readonly election: { readonly term: number; readonly winner: number; readonly others: readonly number[] } | undefined;
}

/** An answer before its rules and its chain have been looked up. */
export interface PartialAnswer extends ShortAnswer {
  readonly question: WhyQuestion;
  readonly reasons: readonly DatedReason[];
  readonly cause: EventRef | null;
  /** The default evidence includes these rows, as far as it has room. */
  readonly moreRows?: readonly (EventRow | undefined)[];
  readonly election?: WhyAnswer['election'];
  /** By default, those of the decisions among the reasons. */
  readonly optionEffects?: readonly OptionEffect[];
}
