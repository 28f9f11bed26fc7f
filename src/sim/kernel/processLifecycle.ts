/** The lifecycle of a member's process: boot, pause (SIGSTOP), resume and crash. */

import { ZERO_ID } from '../../base/index.ts';
import { type ClientEvent, callsAt } from '../environment/client/state.ts';
import { KEEPALIVE_TIMEOUT } from '../environment/client.ts';
import { diskCrash, diskRecords } from '../environment/disk.ts';
import type { HostConfig, HostLine } from '../host/index.ts';
import { clusterOf } from '../run/initialCluster.ts';
import { addressOf, MAX_MEMBERS, type SimTime } from '../run/scenario.ts';
import { notifyClient } from './clients.ts';
import { compareOrder, filterEvents } from './eventQueue.ts';
import { sortedInbox } from './inbox.ts';
import { ADDRESS_SOURCE, type Kernel, type KernelMember, type QueuedDelivery } from './state.ts';
import type { Work } from './workItems.ts';

export function bootWork(kernel: Kernel, member: KernelMember, at: SimTime): Extract<Work, { type: 'boot' }> {
  member.isUp = true;
  member.incarnation++;
  member.memberList = [];
  member.removedIds = [];
  return { type: 'boot', config: hostConfigOf(kernel, member), records: diskRecords(member.disk), at };
}

export function hostConfigOf(kernel: Kernel, member: KernelMember): HostConfig {
  const { scenario, rules } = kernel;
  const electionTimeouts = scenario.electionTimeouts?.[member.ordinal];
  const cluster = kernel.restoredCluster ?? clusterOf(scenario);
  return {
    ordinal: member.ordinal,
    incarnation: member.incarnation,
    generation: member.generation,
    ids: Array.from({ length: MAX_MEMBERS }, (_, i) => kernel.members[i]?.id ?? ZERO_ID),
    peerUrls: Array.from({ length: MAX_MEMBERS }, (_, i) => addressOf(scenario, i + 1).peerUrls[0] ?? ''),
    diskSync: scenario.diskSync,
    ...(kernel.machines === undefined ? {} : { machines: kernel.machines }),
    ...(scenario.unsafe === undefined ? {} : { unsafe: scenario.unsafe }),
    member: {
      id: member.id,
      cluster,
      boot: scenario.boot,
      isJoining: member.dataDir === 'joined' || !cluster.members.some(({ id }) => id === member.id),
      attributes: addressOf(scenario, member.ordinal),
      snapshotCount: scenario.snapshotCount,
      catchUpEntries: scenario.catchUpEntries,
      ...(electionTimeouts === undefined ? {} : { electionTimeouts }),
      ...(scenario.oneEntry === undefined ? {} : { oneEntry: scenario.oneEntry }),
      ...(scenario.options === undefined ? {} : { options: scenario.options }),
      ...(scenario.quotaBytes === undefined ? {} : { quotaBytes: scenario.quotaBytes }),
      ...(member.disk.lostChanges === undefined ? {} : { lostChanges: member.disk.lostChanges }),
      diskStart: member.disk.records.start,
      seed: (scenario.seed * 64 + member.ordinal) * 1024 + member.incarnation,
      storageWrites: scenario.storageWrites,
      preVote: scenario.preVote,
      checkQuorum: scenario.checkQuorum,
      epoch: scenario.epoch,
      raftRules: rules.raft,
      serverRules: rules.server,
    },
  };
}

/**
 * Ends a process, losing its memory, its unsynced writes and its client connections.
 * @param lines its last log lines
 */
export function killProcess(kernel: Kernel, member: KernelMember, time: SimTime, lines: readonly HostLine[] = []): void {
  unpause(member, time);
  member.isUp = false;
  member.isShuttingDown = false;
  member.lastStop = { time, lines };
  member.nextLocal = Number.POSITIVE_INFINITY;
  diskCrash(member.disk);
  const source = ADDRESS_SOURCE + member.ordinal;
  for (const [ordinal, { client }] of kernel.clients) {
    for (const { call, attempt } of callsAt(client, member.ordinal)) {
      const at = time + kernel.scenario.clientLatency;
      notifyClient(kernel, ordinal, at, source, member.addressSequence++, { type: 'lost', call, attempt });
    }
  }
}

/** Pauses a process as SIGSTOP does. Connected clients get no response, and eventually hit their keepalive timeout. */
export function pauseProcess(kernel: Kernel, member: KernelMember, time: SimTime): void {
  if (member.isPaused) return;
  member.isPaused = true;
  const source = ADDRESS_SOURCE + member.ordinal;
  for (const [ordinal, { client }] of kernel.clients) {
    for (const { call, attempt, once } of callsAt(client, member.ordinal)) {
      if (once) continue;
      const event: ClientEvent = { type: 'silent', call, attempt, member: member.ordinal };
      notifyClient(kernel, ordinal, time + KEEPALIVE_TIMEOUT, source, member.addressSequence++, event);
    }
  }
}

/** Resumes a paused process, which then handles the input that arrived during the pause. */
export function resumeProcess(kernel: Kernel, member: KernelMember, time: SimTime): void {
  unpause(member, time);
  for (const client of kernel.clients.values())
    client.inbox = filterEvents(client.inbox, ({ event }) => event.type !== 'silent' || event.member !== member.ordinal);
  member.inbox = withoutCancelled(sortedInbox(member));
}

/** Moves the input that arrived during the pause to `time`, when it is handled or refused. */
function unpause(member: KernelMember, time: SimTime): void {
  if (!member.isPaused) return;
  member.isPaused = false;
  member.nextLocal = Math.max(member.nextLocal, time);
  member.inbox = sortedInbox(member)
    .map((queued) => (queued.time < time ? { ...queued, time } : queued))
    .sort(compareOrder);
}

/** Drops requests that were sent and cancelled during the pause, because their connections were never established. */
function withoutCancelled(inbox: readonly QueuedDelivery[]): QueuedDelivery[] {
  const requests = new Map<number, QueuedDelivery>();
  const dropped = new Set<QueuedDelivery>();
  for (const queued of inbox) {
    if (queued.input.type === 'request') requests.set(queued.ref, queued);
    const request = queued.input.type === 'cancel' ? requests.get(queued.ref) : undefined;
    if (request === undefined) continue;
    requests.delete(queued.ref);
    dropped.add(request).add(queued);
  }
  return inbox.filter((queued) => !dropped.has(queued));
}
