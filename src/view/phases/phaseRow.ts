/** Describes one operation at the playhead as a row of phases, with the count of its majority. */

import { memberName } from '../../base/index.ts';
import { ownConfig } from '../availability/index.ts';
import { type RequestStory, storyOf } from '../facts/requestStory.ts';
import { ackTallyOf, voteTallyOf } from '../facts/tallies.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { Frame } from '../frame/frame.ts';
import { ordinalsOf } from '../frame/lookup.ts';
import type {
  ElectionOperation,
  OperationPhase,
  RepairOperation,
  RequestOperation,
  TrackedOperation,
} from '../frame/operations.ts';
import { type QuorumTally, tallyOf, voterOrdinalsOf } from '../frame/quorum.ts';
import { typedCommandOf } from '../frame/typedCommand.ts';
import { awaitsVoters, canSucceed, isCampaigning } from '../selectors/election.ts';
import { lastRepairDecisionOf, repairStatusOf } from './currentRepairs.ts';

export interface RowPhase {
  readonly phase: OperationPhase;
  /** It is shown under this name, if its usual one would be untrue. */
  readonly name?: 'refused' | 'applied';
  /** It began after the client had stopped waiting. */
  readonly isLate?: true;
  /** These times may lie after the playhead. They are undefined if the run has not reached them. */
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  readonly counts?: QuorumTally['counts'] | undefined;
}

/** The acknowledgements of an entry that its leader has counted, including its own disk. */
export interface EntryTally {
  readonly leader: number;
  readonly term: number;
  readonly index: number;
  readonly counts: QuorumTally['counts'];
  readonly isCommitted: boolean;
}

export interface PhaseRowData {
  readonly id: string;
  readonly type: 'request' | 'election' | 'repair';
  /** A request's command and key, or the name of the candidate or the follower; '' until there is a candidate. */
  readonly subject: string;
  /** Set for a request. */
  readonly call?: number;
  /** An election is `waiting` for its timeout, and a repair for a heartbeat. */
  readonly status: 'waiting' | RequestStory['status'];
  readonly phases: readonly RowPhase[];
  readonly current: OperationPhase;
  readonly tally?: EntryTally | undefined;
  /** The write was committed, the election was won, or followers checked an AppendEntries, at this time. */
  readonly decidedAt?: number | undefined;
}

const REQUEST_PHASES = {
  write: ['asked', 'replicating', 'committed', 'answered'],
  read: ['asked', 'confirmingRead', 'reading'],
  local: [],
} as const;

const ELECTION_PHASES = ['timeout', 'preVote', 'vote', 'leader'] as const;

/** With these switches, an operation does not wait for its phases. */
const SKIPS_PHASES = { write: ['answer-before-commit'], read: ['local-read', 'lease-read'], election: [], repair: [] } as const;

export function hasPhases({ unsafe }: Frame, { type }: TrackedOperation): boolean {
  return type !== 'local' && !SKIPS_PHASES[type].some((name) => unsafe.includes(name));
}

export function rowOf(frame: Frame, operation: TrackedOperation): PhaseRowData {
  if (operation.type === 'repair') return repairRow(frame, operation);
  return operation.type === 'election' ? electionRow(frame, operation) : requestRow(frame, operation);
}

/** The row of an election before any member has timed out. */
export function awaitedElectionRow({ timing }: Frame): PhaseRowData {
  const phases = ELECTION_PHASES.filter((phase) => timing.preVote || phase !== 'preVote').map((phase) => ({ phase }));
  return { id: '', type: 'election', subject: '', status: 'waiting', current: 'timeout', phases };
}

/** Leaves out the phases that the operation has skipped. */
export function phasesOf(frame: Frame, operation: TrackedOperation): readonly RowPhase[] {
  const latest = frame.phaseTable.get(operation.id) ?? operation;
  const { starts } = latest;
  const all = possiblePhasesOf(latest);
  const kept = all.filter((phase, i) => phase in starts || i >= all.indexOf(latest.phase));
  const end = 'call' in latest ? latest.call.endedAt || undefined : (starts.leader ?? starts.caughtUp);
  const times = kept.map((phase) => starts[phase]);
  return kept.map((phase, i) => ({ phase, from: times[i], until: times[i + 1] ?? end }));
}

function possiblePhasesOf(operation: TrackedOperation): readonly OperationPhase[] {
  if (operation.type === 'election') return ELECTION_PHASES;
  if (operation.type !== 'repair') return REQUEST_PHASES[operation.type].slice(operation.isForwarded ? 0 : 1);
  const search = operation.backsUp ? (['check', 'backUp'] as const) : (['check'] as const);
  return [...search, operation.transfer, 'caughtUp'];
}

/** The row draws a dot for each voter that is needed, so it leaves out any further ones. */
function countsOf({ counts }: QuorumTally): QuorumTally['counts'] {
  return counts.map((count) => ({ ...count, have: Math.min(count.have, count.needed) }));
}

function requestRow(frame: Frame, request: RequestOperation): PhaseRowData {
  const { id, call, starts } = request;
  const story = storyOf(frame, request);
  const tally = entryTallyOf(frame, request);
  const phases = requestPhasesOf(frame, request, story).map((each) =>
    each.phase === 'replicating' ? { ...each, counts: tally?.counts } : each,
  );
  const hasKey = call.kind === 'put' || call.kind === 'get' || call.kind === 'delete';
  const isCounting = !hasPassed(frame, (starts.committed ?? Number.POSITIVE_INFINITY) + frame.timing.slowestStep);
  return {
    id,
    type: 'request',
    call: call.id,
    subject: typedCommandOf(frame, call) + (hasKey ? ` ${call.key}` : ''),
    status: story.status,
    phases,
    current: currentOf(story, phases),
    tally: isCounting ? tally : undefined,
    decidedAt: starts.committed,
  };
}

/** A request to the leader has no phase for its way there. */
export function currentOf({ phase }: RequestStory, phases: readonly RowPhase[]): OperationPhase {
  return phase === 'asked' ? (phases[0]?.phase ?? phase) : phase;
}

/** A refusal takes the place of the way to the leader, and an entry that is applied too late gets no reply. */
export function requestPhasesOf(
  frame: Frame,
  request: RequestOperation,
  { isRefused, afterwards }: RequestStory,
): readonly RowPhase[] {
  const phases = phasesOf(frame, request);
  if (isRefused) {
    const refusal = { phase: 'asked', name: 'refused', from: request.begunAt, until: request.call.endedAt || undefined } as const;
    return [refusal, ...phases.filter(({ phase }) => phase !== 'asked')];
  }
  return phases.map((each) => {
    const from = afterwards[each.phase];
    if (from === undefined) return each;
    return each.phase === 'answered' ? { ...each, name: 'applied', from, until: from, isLate: true } : { ...each, isLate: true };
  });
}

/** Whether a phase is drawn as done. After the one in which a client stopped waiting, those are done that its entry has passed. */
export function isPhaseDone({ status, phases, current }: PhaseRowData, position: number): boolean {
  const { from, isLate, phase } = phases[position] ?? {};
  if (from === undefined) return false;
  if (status === 'done' || position < phases.findIndex((each) => each.phase === current)) return true;
  if (status !== 'abandoned' || phase === current || !isLate) return false;
  return phase !== 'replicating' || phases[position + 1]?.isLate === true;
}

/** Only the leader of an entry's own term commits it by counting. Raft §5.4.2. */
function entryTallyOf(frame: Frame, { entry, starts }: RequestOperation): EntryTally | undefined {
  const leader = entry && frame.members[entry.leader - 1];
  if (entry === undefined || leader?.role !== 'leader' || leader.term !== entry.term) return undefined;
  const { term, index } = entry;
  const config = frame.config.isHalfQuorum ? { ...entry.config, isHalfQuorum: true as const } : entry.config;
  const isCommitted = 'committed' in starts;
  // A later leader may commit the entry before this one has stepped down.
  if (isCommitted && leader.commitIndex < index) return undefined;
  // An entry that removes a voter also removes the record of its acknowledgement.
  const forgotten = isCommitted ? voterOrdinalsOf(config).filter((voter) => !ownConfig(frame, leader).voters.includes(voter)) : [];
  const counts = countsOf(tallyOf(config, [...ackTallyOf(frame, leader, index).members, ...forgotten]));
  return { leader: leader.ordinal, term, index, counts, isCommitted };
}

function electionRow(frame: Frame, election: ElectionOperation): PhaseRowData {
  const { id, member, phase: current, starts } = election;
  const candidate = frame.members[member - 1];
  function votesIn(phase: OperationPhase): QuorumTally['counts'] | undefined {
    if (candidate === undefined || !(phase in starts) || (phase !== 'preVote' && phase !== 'vote')) return undefined;
    // A member forgets its votes when its role changes. A phase that it has passed had a majority, unless a rule is off.
    if (phase === current ? !isCampaigning(frame, candidate) : frame.unsafe.length > 0) return undefined;
    return countsOf(
      phase === current ? voteTallyOf(frame, candidate) : tallyOf(ownConfig(frame, candidate), ordinalsOf(frame.members)),
    );
  }
  const phases = phasesOf(frame, election).map((each) => ({ ...each, counts: votesIn(each.phase) }));
  const outlook = electionStatusOf(frame, election);
  // The row does not give away that a campaign will fail before the voters have decided.
  const status = outlook === 'failed' && candidate !== undefined && awaitsVoters(frame, candidate) ? 'moving' : outlook;
  return { id, type: 'election', subject: memberName(member), status, phases, current, decidedAt: starts.leader };
}

function repairRow(frame: Frame, repair: RepairOperation): PhaseRowData {
  return {
    id: repair.id,
    type: 'repair',
    subject: memberName(repair.member),
    status: repair.phase in repair.starts ? repairStatusOf(frame, repair) : 'waiting',
    phases: phasesOf(frame, repair),
    current: repair.phase,
    decidedAt: lastRepairDecisionOf(frame),
  };
}

/** The last phase lasts until the winner's first messages have arrived. */
export function electionStatusOf(frame: Frame, { member, starts }: ElectionOperation): PhaseRowData['status'] {
  if (starts.leader !== undefined) return hasPassed(frame, starts.leader + frame.timing.slowestStep) ? 'done' : 'moving';
  const candidate = frame.members[member - 1];
  return candidate !== undefined && isCampaigning(frame, candidate) && canSucceed(frame, candidate) ? 'moving' : 'failed';
}
