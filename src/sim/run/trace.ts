/**
 * The trace format: events as fixed-width rows of numbers, packed into columns for cheap transfer, with their digest. Text travels
 * separately. Rows are ordered by (time, source, sequence), and the meaning of the columns depends on the kind. A few
 * large buffers move between threads without being copied, whereas many small arrays would be slow to clone.
 */
import { createHash, type Hash, hashDigest, hashNumber, hashText } from '../../base/index.ts';
import type { SimTime } from './scenario.ts';

/** rowFields.ts says what the columns of each kind mean. */
export const ROW_KIND = {
  action: 1,
  link: 2,
  boot: 3,
  stop: 4,
  role: 5,
  timer: 6,
  append: 7,
  truncate: 8,
  durable: 9,
  commit: 10,
  apply: 11,
  progress: 12,
  tally: 13,
  send: 14,
  lost: 15,
  call: 16,
  answer: 17,
  drop: 18,
  end: 19,
  receive: 20,
  snapshot: 21,
  compact: 22,
  config: 23,
  refusal: 24,
  phase: 25,
  lease: 26,
  copy: 30,
  messageFault: 31,
  wipe: 33,
  faultySync: 32,
} as const;

/**
 * Why a process ended, by `p` of its stop row. `threw` is a bug; `panic` is Raft's, after data was lost by a wipe or a forced new
 * cluster, or with an unsafe switch. The last three are failed starts with an empty data directory, and have no boot row.
 * Neither has `removed` if a peer rejects the member as it starts (`kernel/dialing.ts`).
 */
export const STOP_REASONS = [
  'crash',
  'threw',
  'removed',
  'shutdown',
  'panic',
  'alreadyBootstrapped',
  'noPeers',
  'notListed',
] as const;
export type StopReason = (typeof STOP_REASONS)[number];

export type FailedStart = 'alreadyBootstrapped' | 'noPeers' | 'notListed';

export function isFailedStart(reason: string | undefined): reason is FailedStart {
  return reason === 'alreadyBootstrapped' || reason === 'noPeers' || reason === 'notListed';
}

/** `p` of a role row. */
export const ROLE_CODE = { StateFollower: 0, StatePreCandidate: 1, StateCandidate: 2, StateLeader: 3 } as const;

/** `q` of a progress row. */
export const PROGRESS_STATE_CODE = { StateProbe: 0, StateReplicate: 1, StateSnapshot: 2 } as const;

/**
 * `p` of a send row. It is finer than Raft's message types: it distinguishes an append with entries (`index` = the last one) from
 * an empty one, an acknowledgement (`index` = the acknowledged index) from a rejection, and a ReadIndex heartbeat from a plain one.
 */
export const MESSAGE_CODE = {
  other: 0,
  append: 1,
  commit: 2,
  ack: 3,
  reject: 4,
  heartbeat: 5,
  heartbeatRead: 6,
  heartbeatAck: 7,
  heartbeatAckRead: 8,
  preVote: 9,
  preVoteGranted: 10,
  preVoteRefused: 11,
  vote: 12,
  voteGranted: 13,
  voteRefused: 14,
  snapshot: 15,
  timeoutNow: 16,
  forward: 17,
  readIndex: 18,
  readIndexAnswer: 19,
} as const;

/**
 * `p` of a refusal row: why a vote was refused. These rows only explain other rows, and are excluded from the trace digest so that
 * released digests stay valid.
 *
 * - newerLog: `term` and `index` of the voter's last entry, and the candidate's `candidateTerm` and `candidateIndex`
 * - voted: in `term` it has already cast its `vote`
 * - hearsLeader: in `term` it has a `leader`, which may be the voter itself, and heard it `leaderHeardAgo` µs ago
 * - laterTerm: it is in `term`, and the candidate campaigns for `candidateTerm`
 */
export const REFUSAL_CODE = { newerLog: 1, voted: 2, hearsLeader: 3, laterTerm: 4 } as const;

/**
 * `p` of a phase row, by position: how far a call has come at a member. The first five are what it waits for. With `login`, the
 * attempt only renews the client's token. These rows are outside the trace digest and the row budget. A workload's calls have none.
 */
export const CALL_PHASES = ['ready', 'leader', 'readIndex', 'apply', 'alarm', 'proposed', 'forwarded', 'dropped', 'login'] as const;
export type RecordedPhase = (typeof CALL_PHASES)[number];

/**
 * `p` of a messageFault row: what a user's action did to a message. The row follows the message's send or copy row, and overrides
 * its arrival time. `overflowed`: lost because its link holds too many. `absent`: the action did not find its message.
 */
export const MESSAGE_FAULT_CODE = {
  dropped: 1,
  lostAtRandom: 2,
  overflowed: 3,
  held: 4,
  released: 5,
  delayed: 6,
  reordered: 7,
  duplicated: 8,
  absent: 9,
} as const;

export type MessageFaultEffect = keyof typeof MESSAGE_FAULT_CODE;

export function messageFaultEffect(code: number): MessageFaultEffect {
  return Object.keys(MESSAGE_FAULT_CODE)[code - 1] as MessageFaultEffect; // the codes count from 1
}

/** The effects by which a message is lost. */
export type LossEffect = 'dropped' | 'lostAtRandom' | 'overflowed';

export function isLossEffect(effect: MessageFaultEffect): effect is LossEffect {
  return MESSAGE_FAULT_CODE[effect] <= MESSAGE_FAULT_CODE.overflowed;
}

/** `p` of an end row. */
export const OUTCOME_CODE = { ok: 0, error: 1, timeout: 2, canceled: 3 } as const;

/** One row, before it is put into columns. */
export interface Row {
  readonly time: SimTime;
  readonly kind: number;
  readonly a: number;
  readonly b: number;
  readonly term: number;
  readonly index: number;
  readonly p: number;
  readonly q: number;
  readonly r: number;
  readonly ref: number;
}

/** Rows as columns of equal length. */
export interface RowBatch {
  readonly count: number;
  readonly time: Float64Array;
  readonly kind: Uint8Array;
  readonly a: Uint8Array;
  readonly b: Uint8Array;
  readonly term: Int32Array;
  readonly index: Int32Array;
  readonly p: Int32Array;
  readonly q: Int32Array;
  readonly r: Int32Array;
  readonly ref: Float64Array;
}

/** A row with 0 in every omitted column. Frequent rows are literals instead, because reading `fields` of many shapes is slow. */
export function makeRow(time: SimTime, kind: number, fields: Partial<Omit<Row, 'time' | 'kind'>>): Row {
  return {
    time,
    kind,
    a: fields.a ?? 0,
    b: fields.b ?? 0,
    term: fields.term ?? 0,
    index: fields.index ?? 0,
    p: fields.p ?? 0,
    q: fields.q ?? 0,
    r: fields.r ?? 0,
    ref: fields.ref ?? 0,
  };
}

/** A send row for the same message, lost on its way. */
export function asLost(send: Row): Row {
  return { ...send, r: -send.r };
}

/** A batch of rows that are all zeroes. */
export function createRowBatch(count: number): RowBatch {
  return {
    count,
    time: new Float64Array(count),
    kind: new Uint8Array(count),
    a: new Uint8Array(count),
    b: new Uint8Array(count),
    term: new Int32Array(count),
    index: new Int32Array(count),
    p: new Int32Array(count),
    q: new Int32Array(count),
    r: new Int32Array(count),
    ref: new Float64Array(count),
  };
}

/** Puts rows into columns, in their order. */
export function packRows(rows: readonly Row[]): RowBatch {
  const count = rows.length;
  const batch = createRowBatch(count);
  for (let i = 0; i < count; i++) {
    const row = rows[i] as Row; // i < count
    batch.time[i] = row.time;
    batch.kind[i] = row.kind;
    batch.a[i] = row.a;
    batch.b[i] = row.b;
    batch.term[i] = row.term;
    batch.index[i] = row.index;
    batch.p[i] = row.p;
    batch.q[i] = row.q;
    batch.r[i] = row.r;
    batch.ref[i] = row.ref;
  }
  return batch;
}

/** The row at position `i` of a batch; zeroes outside it. A long scan passes one `row` to overwrite, and so allocates nothing. */
export function rowAt(
  batch: RowBatch,
  i: number,
  row: Record<keyof Row, number> = { time: 0, kind: 0, a: 0, b: 0, term: 0, index: 0, p: 0, q: 0, r: 0, ref: 0 },
): Row {
  row.time = batch.time[i] ?? 0;
  row.kind = batch.kind[i] ?? 0;
  row.a = batch.a[i] ?? 0;
  row.b = batch.b[i] ?? 0;
  row.term = batch.term[i] ?? 0;
  row.index = batch.index[i] ?? 0;
  row.p = batch.p[i] ?? 0;
  row.q = batch.q[i] ?? 0;
  row.r = batch.r[i] ?? 0;
  row.ref = batch.ref[i] ?? 0;
  return row;
}

/** The buffers of a batch, to be transferred and not copied. */
export function batchBuffers(batch: RowBatch): ArrayBuffer[] {
  const columns = [batch.time, batch.kind, batch.a, batch.b, batch.term, batch.index, batch.p, batch.q, batch.r, batch.ref];
  return columns.map((column) => column.buffer as ArrayBuffer); // made by packRows, never shared memory
}

/** A running hash of a run's observable events. Determinism requires it to be equal for every driver. */
export interface TraceHash {
  readonly hash: Hash;
  rows: number;
}

/** The hash of an empty trace. */
export function createTraceHash(): TraceHash {
  return { hash: createHash(), rows: 0 };
}

/** `ref` of a role or tally row that is emitted again for the view, although the member's state has not changed. */
export const REPEATED_ROW = 1;

function isRepeated({ kind, ref }: Row): boolean {
  return ref === REPEATED_ROW && (kind === ROW_KIND.role || kind === ROW_KIND.tally);
}

/** Whether rows of this kind only inform the view. They are outside the digest and the row budget, and end no step. */
function isViewRow(kind: number): boolean {
  return kind === ROW_KIND.phase || kind === ROW_KIND.lease;
}

/** Hashes one row. Explanatory and repeated rows are skipped, so that the digest depends on the run alone. */
export function hashRow(trace: TraceHash, row: Row): void {
  if (row.kind === ROW_KIND.refusal || isViewRow(row.kind) || isRepeated(row)) return;
  const { hash } = trace;
  hashNumber(hash, row.time);
  hashNumber(hash, row.kind | (row.a << 8) | (row.b << 16));
  const isReceive = row.kind === ROW_KIND.receive; // these columns only repeat the hashed response
  hashNumber(hash, isReceive ? 0 : row.term);
  hashNumber(hash, isReceive ? 0 : row.index);
  hashNumber(hash, isReceive ? 0 : row.p);
  hashNumber(hash, row.kind === ROW_KIND.answer ? 0 : row.q); // an answer's `q` only repeats what the hashed response says
  hashNumber(hash, row.kind === ROW_KIND.timer ? 0 : row.r); // released digests were computed without a timer's `r`
  hashNumber(hash, row.ref);
  trace.rows++;
}

/** Hashes text that the user can see, such as a response. */
export function hashVisibleText(trace: TraceHash, text: string): void {
  hashText(trace.hash, text);
}

/** The digest so far. */
export function traceDigest(trace: TraceHash): string {
  return hashDigest(trace.hash);
}

/**
 * Messages that count as decisions. Heartbeats and empty appends are sent regardless of what happens, and an acknowledgement only
 * repeats the `durable` row before it.
 */
const DECISION_MESSAGES: readonly number[] = [
  MESSAGE_CODE.forward,
  MESSAGE_CODE.append,
  MESSAGE_CODE.reject,
  MESSAGE_CODE.preVoteGranted,
  MESSAGE_CODE.preVoteRefused,
  MESSAGE_CODE.voteGranted,
  MESSAGE_CODE.voteRefused,
  MESSAGE_CODE.snapshot,
  MESSAGE_CODE.timeoutNow,
  MESSAGE_CODE.readIndex,
  MESSAGE_CODE.heartbeatRead,
  MESSAGE_CODE.readIndexAnswer,
];

/**
 * Where an advance ends: at a decision; at a decision or a heartbeat (for an idle cluster); at any row but a view row; or at any
 * activity other than the arrival of a heartbeat or of its response.
 */
export type StopAt = 'decision' | 'heartbeat' | 'row' | 'activity';

export function endsStep(row: Row, stop: StopAt): boolean {
  if (stop === 'activity') return row.kind === ROW_KIND.send ? row.p !== MESSAGE_CODE.heartbeatAck : row.kind !== ROW_KIND.timer;
  const isHeartbeat = row.kind === ROW_KIND.send && row.p === MESSAGE_CODE.heartbeat;
  return (stop === 'row' && !isViewRow(row.kind)) || (stop === 'heartbeat' && isHeartbeat) || isDecision(row);
}

/**
 * A decision is a forwarded request, an entry sent or made durable, a vote response, a rejected append, a commit, a change of role
 * or configuration, a snapshot, a process starting or ending, or a response to a client.
 */
function isDecision(row: Row): boolean {
  switch (row.kind) {
    case ROW_KIND.send:
      return DECISION_MESSAGES.includes(row.p);
    case ROW_KIND.role:
      return !isRepeated(row);
    case ROW_KIND.durable:
    case ROW_KIND.commit:
    case ROW_KIND.answer:
    case ROW_KIND.boot:
    case ROW_KIND.stop:
    case ROW_KIND.end:
    case ROW_KIND.config:
    case ROW_KIND.snapshot:
      return true;
    default:
      return false;
  }
}
