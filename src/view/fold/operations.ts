/**
 * Records when each phase of an operation begins. The fold keeps the open requests, the latest ended ones, and each member's latest
 * campaign and repair. Every new version also goes into the table that all frames share.
 */
import { memberName } from '../../base/index.ts';
import { type CallAction, MESSAGE_CODE, ROW_KIND, type Row, SendRow } from '../../sim/index.ts';
import { type ElectionOperation, enterPhase, repairOperationOf, type TrackedOperation } from '../frame/operations.ts';
import { repairAfter } from './repairPhases.ts';
import { concernsRequests, requestAfter, requestOf } from './requestPhases.ts';
import type { Fold, FoldContext } from './state.ts';

const MAX_ENDED_REQUESTS = 8;

/** Call after the row has been folded into the members, calls and messages. */
export function foldOperations(fold: Fold, row: Row, context: FoldContext): void {
  const action = row.kind === ROW_KIND.action ? context.actions.get(row.ref) : undefined;
  if (action?.type === 'call') beginRequest(fold, action);
  if (row.kind === ROW_KIND.role || (row.kind === ROW_KIND.send && SendRow.code(row) === MESSAGE_CODE.preVote)) {
    const before = fold.operations.find((each): each is ElectionOperation => each.type === 'election' && each.member === row.a);
    const after = campaignAfter(fold, before, row);
    if (after !== undefined) replace(fold, before, after, context);
  }
  for (const before of concernsRequests(row) ? fold.operations : []) {
    const after = 'call' in before ? requestAfter(fold, before, row, context) : undefined;
    if (after !== undefined) replace(fold, before, after, context);
  }
  const repair = repairAfter(fold, row, context.timing);
  if (repair !== undefined) replace(fold, repairOperationOf(fold.operations, repair.member), repair, context);
}

/** A rewind folds rows again, so the table may already have a later version. */
function replace(fold: Fold, before: TrackedOperation | undefined, changed: TrackedOperation, { phaseTable }: FoldContext): void {
  const after = { ...changed, version: changed.version + 1 };
  fold.operations = [...fold.operations.filter((each) => each !== before), after];
  if (after.version > (phaseTable?.get(after.id)?.version ?? 0)) phaseTable?.set(after.id, after);
}

function beginRequest(fold: Fold, action: CallAction): void {
  const request = requestOf(fold, action);
  if (request === undefined) return;
  const ended = fold.operations.filter((each) => 'call' in each && each.call.state !== 'open');
  const dropped = ended.slice(0, -MAX_ENDED_REQUESTS);
  fold.operations = [...fold.operations.filter((each) => !dropped.includes(each)), request];
}

const CAMPAIGN_PHASES = { preCandidate: 'preVote', candidate: 'vote', leader: 'leader' } as const;

/** Undefined if the row does not change the member's campaign. */
function campaignAfter(fold: Fold, before: ElectionOperation | undefined, { kind, a, time }: Row): ElectionOperation | undefined {
  const member = fold.members[a - 1];
  if (member === undefined || member.role === 'follower') return undefined;
  const phase = CAMPAIGN_PHASES[member.role];
  const term = member.term + Number(phase === 'preVote');
  // A transfer of leadership needs no timeout. Thesis §3.10.
  const isTransfer = phase === 'vote' && fold.changeState.cluster.transfer?.to === memberName(a);
  const starts = { ...(!isTransfer && { timeout: time }), [phase]: time };
  const fresh = {
    type: 'election',
    id: `${memberName(a)} ${time}`,
    version: 0,
    member: a,
    term,
    begunAt: time,
    phase,
    starts,
  } as const;
  if (kind === ROW_KIND.send) {
    // A pre-candidate that times out again keeps its role and term, so only its requests show the new attempt.
    if (phase !== 'preVote' || before?.askedAt === time) return undefined;
    return { ...(before !== undefined && before.askedAt === undefined ? before : fresh), askedAt: time };
  }
  if (member.changedAt < time) return undefined;
  if (phase === 'preVote') return hasSentPreVote(fold, a, time) ? { ...fresh, askedAt: time } : fresh;
  // With an unsafe disk, a member may campaign for the same term again after a restart.
  if (before?.term !== term || before.begunAt < member.since || isTransfer) return fresh;
  return before.phase === phase ? undefined : enterPhase(before, phase, time);
}

/** The rows of a step's messages come before its role row. */
function hasSentPreVote({ flights }: Fold, member: number, time: number): boolean {
  return [...flights.values()].some(({ kind, from, sentAt }) => kind === 'preVote' && from === member && sentAt === time);
}
