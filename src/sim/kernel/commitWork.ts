/** Yields work to the driver and commits the results (rows, messages, disk writes, responses) in member order. */
import { assert, type Id64 } from '../../base/index.ts';
import { diskSynced, diskWrite } from '../environment/disk.ts';
import type { ChangeNote, Delivery, HostResult, TimedOutput } from '../host/index.ts';
import type { SimTime } from '../run/scenario.ts';
import { makeRow, ROW_KIND, STOP_REASONS, type StopReason } from '../run/trace.ts';
import { noteChange, noteSync } from '../unsafe/crashDamage.ts';
import { recordPhase } from './callPhases.ts';
import { notifyClient, ownerOf } from './clients.ts';
import { settleConnections } from './connections.ts';
import { enqueue } from './inbox.ts';
import { updateMembership } from './memberSlots.ts';
import { sendMessage, sendPeer } from './messageTransport.ts';
import { killProcess } from './processLifecycle.ts';
import { addRow } from './releaseRows.ts';
import { type Kernel, type KernelMember, memberOf, type QueuedDelivery } from './state.ts';
import type { Work, WorkGenerator } from './workItems.ts';

export function* performWork(kernel: Kernel, work: readonly Work[]): WorkGenerator {
  const stops = commitResults(kernel, work, yield work);
  if (stops.length > 0) yield stops;
}

/** @returns the work that removes the hosts of processes that have ended */
export function commitResults(kernel: Kernel, work: readonly Work[], results: readonly (HostResult | undefined)[]): Work[] {
  const stops: Work[] = [];
  for (let i = 0; i < work.length; i++) {
    const item = work[i] as Work; // i < length
    const result = results[i];
    if (item.type === 'stop') continue;
    assert(result !== undefined, 'work that runs a member has a result', { type: item.type });
    const ordinal = item.type === 'boot' ? item.config.ordinal : item.member;
    const member = memberOf(kernel, ordinal);
    commit(kernel, member, result);
    const endedAt = result.thrown?.time ?? result.exitedAt;
    if (endedAt !== undefined) {
      const unhandled = item.type === 'run' ? item.deliveries.slice(result.handled) : [];
      const reason = stopReason(kernel, member, result);
      killProcess(kernel, member, endedAt, result.lastLines);
      settleConnections(kernel, endedAt);
      const stopped = makeRow(endedAt, ROW_KIND.stop, { a: ordinal, p: STOP_REASONS.indexOf(reason) });
      addRow(kernel, ordinal, Number.MAX_SAFE_INTEGER, stopped); // ordered after everything else that it did
      for (const delivery of unhandled) if (isQueued(delivery)) enqueue(member, delivery);
      if (result.thrown !== undefined && reason === 'threw') kernel.released.thrown.push({ member: ordinal, ...result.thrown });
      stops.push({ type: 'stop', member: ordinal });
    }
  }
  return stops;
}

function stopReason(
  { hasLostData, scenario }: Kernel,
  { isShuttingDown }: KernelMember,
  { thrown, isPanic }: HostResult,
): StopReason {
  if (thrown === undefined) return isShuttingDown ? 'shutdown' : 'removed';
  return isPanic === true && (hasLostData || scenario.unsafe !== undefined) ? 'panic' : 'threw';
}

/** Always true for a round's deliveries, which come from an inbox; narrows the type. */
function isQueued(delivery: Delivery): delivery is QueuedDelivery {
  return 'incarnation' in delivery;
}

function commit(kernel: Kernel, member: KernelMember, result: HostResult): void {
  member.nextLocal = result.nextLocal;
  for (const { sequence, row } of result.rows) addRow(kernel, member.ordinal, sequence, row);
  for (const timed of result.outputs) {
    commitOutput(kernel, member, timed);
    recordPhase(kernel, member.ordinal, timed);
  }
  for (const { term, index, kind, key, value, requestId } of result.notes) {
    const call = kernel.calls.get(requestId as Id64) ?? 0; // '' is not an id and matches nothing
    kernel.calls.delete(requestId as Id64);
    const record = inGeneration({ term, index, kind, key, value, call }, member);
    if (kernel.scenario.unsafe !== undefined) kernel.released.entries.push({ ...record, leader: member.ordinal });
    else kernel.released.entries.push(kernel.hasLostData ? { ...record, time: appendTime(result, index) } : record);
  }
  releaseChanges(kernel, member, result.changes);
  for (const store of result.stores) kernel.released.stores.push(store);
  for (const status of result.statuses) kernel.released.statuses.push(status);
}

function appendTime({ rows }: HostResult, index: number): SimTime {
  return rows.findLast(({ row }) => row.kind === ROW_KIND.append && row.index <= index)?.row.time ?? 0;
}

/** Releases each key change once, when the first member applies its entry, or from every member once stores can differ. */
function releaseChanges(kernel: Kernel, member: KernelMember, changes: readonly ChangeNote[]): void {
  const releasedIndex = kernel.lastEmittedChange[member.generation] ?? 0;
  const mayDiverge = kernel.hasLostData || kernel.scenario.unsafe !== undefined;
  for (const own of changes) {
    noteChange(kernel.scenario, member.disk, own.index);
    if (own.index > releasedIndex) {
      const { applied: _, ...shared } = own;
      kernel.released.changes.push(inGeneration(mayDiverge ? own : shared, member));
      kernel.lastEmittedChange[member.generation] = own.index;
    } else if (mayDiverge) kernel.released.changes.push({ ...own, isRepeated: true });
  }
}

function inGeneration<Note>(note: Note, { generation }: KernelMember): Note {
  return generation === 0 ? note : { ...note, generation };
}

function commitOutput(kernel: Kernel, member: KernelMember, { time, sequence, output }: TimedOutput): void {
  switch (output.type) {
    case 'send':
      sendMessage(kernel, member, time, sequence, output);
      return;
    case 'sendPeer':
      sendPeer(kernel, member, time, sequence, output);
      return;
    case 'members':
      updateMembership(kernel, member, output);
      return;
    case 'write':
      assert(
        diskWrite(member.disk, output.records, output.replaces) === output.position,
        'the disk is at the write position that the member reports',
        {
          ordinal: member.ordinal,
        },
      );
      return;
    case 'safe':
      noteSync(kernel.scenario, member.disk, time);
      diskSynced(member.disk, output.position);
      return;
    case 'proposed':
      kernel.calls.set(output.requestId, output.call);
      return;
    case 'answer':
    case 'refuse':
    case 'stream': {
      const owner = ownerOf(kernel, output.call, time);
      if (owner === undefined) return; // its client has ended the call, or is isolated
      const arrival = time + kernel.scenario.clientLatency;
      const p = output.type === 'answer' ? 1 : output.type === 'refuse' ? 0 : 2;
      const q = output.type === 'answer' && output.response.type === 'txn' && !output.response.succeeded ? 1 : 0;
      const { client: a, attempt } = owner;
      const b = member.ordinal;
      addRow(kernel, b, sequence, {
        time,
        kind: ROW_KIND.answer,
        a,
        b,
        term: 0,
        index: 0,
        p,
        q,
        r: arrival - time,
        ref: output.call,
      });
      notifyClient(kernel, a, arrival, b, sequence, { attempt, ...output }); // a field after a spread is several times slower
      return;
    }
    case 'leaseTimer': {
      const { lease, ttl, endsAt, isInherited } = output;
      const p = Number.parseInt(lease.slice(0, 8), 16) | 0;
      const q = Number.parseInt(lease.slice(8), 16) | 0;
      const fields = { a: member.ordinal, index: Math.min(ttl, 2 ** 31 - 1), p, q, r: isInherited ? 1 : 0, ref: endsAt };
      addRow(kernel, member.ordinal, sequence, makeRow(time, ROW_KIND.lease, fields));
      return;
    }
    case 'applied': // already covered by rows
    case 'waiting':
    case 'proposalDropped':
    case 'exit':
    case 'log':
      return;
  }
}
