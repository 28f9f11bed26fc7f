/** Selectors for membership under the latest configuration: voters, learners, transfers and free slots. */

import type { Frame, MemberFrame } from './frame.ts';

/** 'joining': added to the cluster but never started. 'removed': no longer in the configuration. */
export type MembershipStatus = 'voter' | 'learner' | 'joining' | 'removed';

export function membershipStatusOf(member: MemberFrame): MembershipStatus {
  if (!member.isVoter && !member.isLearner) return member.isDisputed === true ? 'voter' : 'removed';
  if (!member.hasStarted && member.health !== 'up') return 'joining';
  return member.isLearner ? 'learner' : 'voter';
}

/** The state of a member that is not running: 'joining' if it has never run. */
export function idleState({ hasStarted }: MemberFrame): 'stopped' | 'joining' {
  return hasStarted ? 'stopped' : 'joining';
}

/** A member's state in one word. */
export type MemberState = MemberFrame['role'] | 'learner' | 'stopped' | 'joining' | 'removed';

/** The state shown in menus and lists: the role of a running voter, otherwise why the member is not one. */
export function memberState(member: MemberFrame): MemberState {
  const status = membershipStatusOf(member);
  if (status === 'removed') return status;
  if (member.health !== 'up') return idleState(member);
  return status === 'learner' ? status : member.role;
}

/** Whether the member is displayed: it is in the configuration, or has been removed but is still running. */
export function isPresent(member: MemberFrame): boolean {
  return member.isVoter || member.isLearner || member.health === 'up';
}

/** Ordinals of the displayed members, ascending. */
export function presentOrdinals(frame: Frame): readonly number[] {
  return frame.members.filter(isPresent).map((member) => member.ordinal);
}

/** The voters of both halves, except those without a slot. */
export function votersOf(frame: Frame): readonly MemberFrame[] {
  return frame.members.filter((member) => member.isVoter);
}

/**
 * Index of the snapshot in flight from a leader to a member. It is the leader's applied index at the time of sending, and so is
 * unknown before then; the leader's PendingSnapshot may be lower.
 */
export function snapshotInFlight({ flights }: Frame, leader: MemberFrame, member: MemberFrame): number | undefined {
  return flights.find(
    ({ kind, from, to, lostAt }) => kind === 'snapshot' && from === leader.ordinal && to === member.ordinal && lostAt === undefined,
  )?.index;
}

/** A leadership transfer whose MsgTimeoutNow is in flight. Thesis §3.10. */
export interface Transfer {
  /** Ordinals. */
  readonly from: number;
  readonly to: number;
}

export function transferOf(frame: Frame): Transfer | undefined {
  const timeoutNow = frame.flights.find((flight) => flight.kind === 'timeoutNow' && flight.lostAt === undefined);
  return timeoutNow === undefined ? undefined : { from: timeoutNow.from, to: timeoutNow.to };
}

const SLOT_COUNT = 9;

/** The lowest slot that has never been used, or else one freed by a removal; undefined if all are taken. */
export function freeSlot(frame: Frame): number | undefined {
  if (frame.members.length < SLOT_COUNT) return frame.members.length + 1;
  return frame.members.find((member) => !isPresent(member))?.ordinal;
}
