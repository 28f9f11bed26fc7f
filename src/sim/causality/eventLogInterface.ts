/** The queries of the causal event log. They cover the history up to its current end; lists are in order of occurrence. */
import type { SimTime } from '../run/scenario.ts';
import type { ActivityKind } from './activity.ts';
import type { EventRef } from './eventRef.ts';
import type { CausalEvent, EventOf, MessageTransit, RaftStep } from './events.ts';
import type { MemberRaftState } from './raftState.ts';

export interface EventLog {
  get(ref: EventRef): CausalEvent | undefined;
  /** The events in [from, to). It replays lazily, so a whole run can be streamed in bounded memory. */
  between(from: SimTime, to: SimTime): Iterable<CausalEvent>;
  /**
   * The first event at or after `time` that matches, or the last one before it. Spans without the activity are not replayed.
   *
   * @param matches must not read references to events of earlier instants, which are not resolved yet
   */
  find(
    activity: ActivityKind,
    time: SimTime,
    direction: 'forward' | 'backward',
    matches: (event: CausalEvent) => boolean,
  ): CausalEvent | undefined;
  /** The local messages that Raft stepped because of an event: a timer's, a proposal, or a member's own vote or acknowledgement. */
  localStepsOf(ref: EventRef): readonly RaftStep[];
  /** The event, its cause, that event's cause, and so on to a root; at most `limit` events. */
  chainOf(ref: EventRef, limit?: number): CausalEvent[];
  /** The events before `until` that this one caused directly. By default it looks 2.5 s ahead, which covers an election timeout. */
  effectsOf(ref: EventRef, until?: SimTime): CausalEvent[];
  /** A message by its id (`ref` of its send row). @param sentAt saves a search if the caller knows it */
  flightOf(flight: number, sentAt?: SimTime): MessageTransit | undefined;
  /**
   * The events of a call before `until`, from its action to its end. For a write they include the messages that carry its entry,
   * and the entry's events up to the call's end. Of a stream, the first events and the latest are returned.
   */
  eventsOfCall(call: number, until?: SimTime): CausalEvent[];
  /**
   * The appends, truncations, fsyncs, commits and applies of an entry on all members, before `until`. If a forced new cluster has
   * reused its term and index, the entry is the one that `known` is an event of, or else the latest cluster's.
   */
  eventsOfEntry(term: number, index: number, until?: SimTime, known?: EventRef): CausalEvent[];
  /** The last change of a member's role or term before `time` (for `role`, also of its term), or the last change of any kind. */
  lastRoleChange(member: number, time: SimTime, field: 'role' | 'term' | 'any'): EventOf<'role'> | undefined;
  /**
   * The role changes into, within and out of a term, the votes and pre-votes for it, and its campaigns' timers, before `until`. If
   * a forced new cluster has reused the term, they are those of `member`'s cluster, or else of the latest one that elected a leader
   * in it.
   */
  eventsOfTerm(term: number, until?: SimTime, member?: number): CausalEvent[];
  /** A member's Raft state just before `time`; undefined if it was not running. */
  stateAt(member: number, time: SimTime): MemberRaftState | undefined;
}
