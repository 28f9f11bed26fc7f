/** The short form of an answer: a summary, and a few events or one table that support it. */

import { deepEqual } from '../../base/index.ts';
import type { CausalEvent, EventLog, LogPosition } from '../../sim/index.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { NetworkEffect } from '../frame/networkTypes.ts';
import type { WhyContext } from './clusterState.ts';
import { reasonOf } from './eventReasons.ts';
import type { Reason } from './reasons.ts';

const MAX_EVIDENCE_EVENTS = 5;

/** With `asOf`, the reason describes the state just before that earlier time. */
export type DatedReason = Reason & { readonly asOf?: number };

/** A part that is missing is taken from the answer's reasons and causes. */
export interface ShortAnswer {
  readonly summary?: readonly DatedReason[] | undefined;
  readonly evidence?: Evidence | undefined;
}

export type Evidence =
  | { readonly type: 'events'; readonly rows: readonly EventRow[] }
  | { readonly type: 'replicas'; readonly index: number; readonly rows: readonly ReplicaRow[] }
  | {
      readonly type: 'timers';
      readonly rows: readonly { readonly member: number; readonly timeout: number; readonly left: number }[];
    }
  | { readonly type: 'ballots'; readonly isPreVote: boolean; readonly rows: readonly BallotRow[] };

export interface EventRow {
  readonly at: number;
  readonly reason: Reason;
  /** What a cut or a heal did, as the list of changes words it. */
  readonly network?: NetworkEffect | undefined;
  /** This entry is drawn beside the sentence. */
  readonly entry?: (LogPosition & { readonly isCommitted: boolean }) | undefined;
}

/** Why a voter cannot respond to a leader or a candidate. */
export type Unavailability = 'down' | 'paused' | 'cutOff';

export interface ReplicaRow {
  readonly member: number;
  /** An `unacknowledged` entry is on disk, but its leader does not know that. */
  readonly state: 'stored' | 'unacknowledged' | 'inMemory' | 'missing';
  readonly obstacle: Unavailability | ActionDescription | undefined;
}

/** The first row is the candidate's. */
export interface BallotRow {
  readonly member: number;
  /** The candidate's timeout, or how much later another member's timer was due; negative if it expired earlier. */
  readonly timer: { readonly timeout: number } | { readonly lag: number } | 'leader' | undefined;
  readonly last: LogPosition | undefined;
  /** The member that it voted for, or why the candidate did not get its vote. */
  readonly vote: number | Unavailability | 'logBehind' | 'leaderAlive' | 'staleTerm' | undefined;
  /** A `decisive` vote completed the majority, and a `late` one had not arrived by then. */
  readonly weight: 'decisive' | 'late' | undefined;
}

export function rowOf(log: EventLog, event: CausalEvent | undefined): EventRow | undefined {
  return event && { at: event.at, reason: reasonOf(log, event) };
}

/** Keeps the first rows that fit, and puts them in order of time. Rows of one instant keep their order, after any action. */
export function eventEvidence(candidates: readonly (EventRow | undefined)[]): Evidence {
  const rows = new Map(candidates.filter((row) => row !== undefined).map((row) => [JSON.stringify(row), row]));
  const rank = ({ reason }: EventRow) => (reason.type === 'action' ? 0 : 1);
  return {
    type: 'events',
    rows: [...rows.values()].slice(0, MAX_EVIDENCE_EVENTS).sort((a, b) => a.at - b.at || rank(a) - rank(b)),
  };
}

export function withNetworkEffects({ source, time }: WhyContext, evidence: Evidence): Evidence {
  if (evidence.type !== 'events' || !evidence.rows.some(isLinkAction)) return evidence;
  const actions = source.stateAt(time).frame.changeList.filter((change) => change.type === 'action');
  const rows = evidence.rows.map((row) => ({
    ...row,
    network: isLinkAction(row) ? actions.find(({ at, network }) => at === row.at && network)?.network : undefined,
  }));
  // The cuts and heals of one instant have one effect.
  return { ...evidence, rows: rows.filter(({ network }, i) => network === undefined || network !== rows[i - 1]?.network) };
}

function isLinkAction({ reason }: EventRow): boolean {
  return reason.type === 'action' && ['cut', 'heal', 'split', 'isolate'].includes(reason.action.is);
}

/** The first reason, and the first state that contributes to it. */
export function defaultSummary([first, ...others]: readonly DatedReason[]): readonly DatedReason[] {
  // This reason needs both of its sentences.
  if (first?.type === 'olderTerm') return [first];
  return [first, others.find((reason) => datedRow(reason) === undefined)].filter((reason) => reason !== undefined);
}

/** The dated reasons and the causes, without those that the summary states or that only repeat an action. */
export function defaultEvidence(
  { reasons, moreRows = [] }: { readonly reasons: readonly Reason[]; readonly moreRows?: readonly (EventRow | undefined)[] },
  causes: readonly Reason[],
  summary: readonly Reason[],
): Evidence {
  const faultTimes = reasons.flatMap((reason) => (reason.type === 'faultInEffect' ? reason.since : []));
  const isRepeated = (reason: Reason) =>
    summary.some((stated) => deepEqual(stated, reason)) ||
    (reason.type === 'stop' && reason.how === 'crash') ||
    (reason.type === 'action' && faultTimes.includes(reason.occurredAt));
  const rows = [...causes, ...reasons].filter((reason) => !isRepeated(reason)).map(datedRow);
  return eventEvidence([...rows, ...moreRows]);
}

/** Undefined for a state. A fault is represented by the action that began it. */
export function datedRow(reason: Reason): EventRow | undefined {
  if (reason.type === 'faultInEffect')
    return { at: reason.since, reason: { type: 'action', action: reason.action, occurredAt: reason.since } };
  return 'occurredAt' in reason ? { at: reason.occurredAt, reason } : undefined;
}
