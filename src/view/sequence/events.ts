/**
 * The events of the sequence diagram and the event list, as plain records. Times are virtual µs; members and clients are ordinals.
 */
import type { Fault, LossEffect, MessageFaultEffect, Row, StopReason } from '../../sim/index.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { FlightKind, Role } from '../frame/frame.ts';
import type { Refusal } from '../frame/missingVotes.ts';

/** The groups of events that a filter shows or hides. `peer` is etcd's peer HTTP calls, and `log` appends and truncations. */
export const SEQUENCE_KINDS = [
  'client',
  'election',
  'replication',
  'heartbeat',
  'read',
  'snapshot',
  'peer',
  'role',
  'log',
  'fsync',
  'commit',
  'apply',
  'fault',
] as const;

export type SequenceKind = (typeof SEQUENCE_KINDS)[number];

export interface SequenceFilter {
  readonly hidden: readonly SequenceKind[];
}

/** Includes both ends. */
export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

export interface Loss {
  /** For a link that was cut before the message was sent: halfway through its flight, as on the stage. */
  readonly at: number;
  /** `cut`: the link was cut. `stopped`: the receiver's process was not running. Otherwise a message fault. */
  readonly cause: 'cut' | 'stopped' | LossEffect;
}

export interface RoleAndTerm {
  readonly role: Role;
  readonly term: number;
  /** Ordinals; 0 = none. */
  readonly vote: number;
  readonly leader: number;
}

interface CallFields {
  readonly client: number;
  readonly call: number;
  /** A short etcdctl command, such as `put color green`. */
  readonly text: string;
}

export type SequenceEventBody =
  | {
      readonly type: 'message';
      readonly message: FlightKind;
      /** `Flight.id`. */
      readonly flight: number;
      readonly from: number;
      readonly to: number;
      readonly term: number;
      /** As in `Flight`. */
      readonly index: number;
      readonly count: number;
      readonly carriesRead: boolean;
      /** When it arrives, or would have arrived; Infinity while it is held. */
      readonly arrivesAt: number;
      /** The last thing that a user's fault did to it, short of losing it. */
      readonly effect?: Exclude<MessageFaultEffect, LossEffect | 'absent'>;
      readonly loss: Loss | undefined;
    }
  | (CallFields & {
      readonly type: 'request';
      readonly member: number;
      readonly arrivesAt: number;
      readonly loss: Loss | undefined;
    })
  | (CallFields & {
      readonly type: 'response';
      readonly member: number;
      readonly arrivesAt: number;
      /** `stream`: one message of a stream, such as a watch event. */
      readonly outcome: 'ok' | 'compareFailed' | 'error' | 'stream';
    })
  /** The client stopped waiting for a call. */
  | (CallFields & { readonly type: 'abort'; readonly outcome: 'timeout' | 'canceled' })
  /** The role, term, vote or known leader changed. `previous` is undefined for the first state of a process. */
  | (RoleAndTerm & { readonly type: 'role'; readonly member: number; readonly previous: RoleAndTerm | undefined })
  | { readonly type: 'refusal'; readonly member: number; readonly candidate: number; readonly refusal: Refusal }
  | { readonly type: 'boot'; readonly member: number }
  | { readonly type: 'stop'; readonly member: number; readonly reason: StopReason }
  /** `count` entries of `term`, starting at `index`. */
  | { readonly type: 'append'; readonly member: number; readonly term: number; readonly index: number; readonly count: number }
  /** `index` is the first entry removed by `truncate`, and otherwise the last entry concerned. */
  | { readonly type: 'truncate' | 'fsync' | 'commit' | 'snapshot' | 'compact'; readonly member: number; readonly index: number }
  | { readonly type: 'apply'; readonly member: number; readonly index: number; readonly revision: number }
  /** A user's fault or repair. */
  | { readonly type: 'fault'; readonly fault: Fault; readonly description: ActionDescription; readonly isHarmful: boolean };

export type SequenceEvent = SequenceEventBody & {
  /** Its position among all events of the index, which are in time order. It changes when a backfill rebuilds the index. */
  readonly id: number;
  /** For a message: when it was sent. */
  readonly at: number;
  readonly kind: SequenceKind;
  /** The trace row, from which `eventRefOfRow` names the event. */
  readonly row: Row;
};

export type MessageEvent = Extract<SequenceEvent, { readonly type: 'message' }>;

/** A time without messages in flight ends a burst of activity if it is longer than this, µs. It exceeds a usual fsync. */
export const PAUSE = 15_000;

/** The interval in which a fault was active. */
export interface FaultBand {
  /** The id of its `fault` event. */
  readonly id: number;
  readonly from: number;
  /** Infinity while it lasts. */
  readonly to: number;
  readonly description: ActionDescription;
  /** The lanes that it covers. For a partition: the smaller side. */
  readonly members: readonly Lane[];
}

/** A lane is a member's ordinal, or the negated ordinal of a client. 0 is no lane. */
export type Lane = number;
