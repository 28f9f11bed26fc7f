/** Executes user actions from the journal: crashes, restarts, pauses, election timeouts, link faults and client calls. */
import { unreachable } from '../../base/index.ts';
import { electionTicks } from '../../engine/server/index.ts';
import { beginCall, cancelCall } from '../environment/client.ts';
import { PEER_TIMEOUT } from '../environment/linkTable.ts';
import { cutLink, healLink, linkOf, setLatency } from '../environment/network.ts';
import { chosenTimeoutTicks, type JournalEntry } from '../run/action.ts';
import type { SimTime } from '../run/scenario.ts';
import { makeRow, ROW_KIND, type Row } from '../run/trace.ts';
import { loseUnsavedData } from '../unsafe/crashDamage.ts';
import { applyClientEffects, setClientIsolated } from './clients.ts';
import { sendPeerChanges, settleConnections } from './connections.ts';
import { notifyMember, sortedInbox } from './inbox.ts';
import { loseSnapshot } from './lostSnapshots.ts';
import { applyMachineFault } from './machineFaults.ts';
import { executeMessageFault, takeFromLink } from './messageFaultActions.ts';
import { killProcess, pauseProcess, resumeProcess } from './processLifecycle.ts';
import { addRow } from './releaseRows.ts';
import { restoreCluster } from './restoreCluster.ts';
import { startMember, wipeMember } from './startMember.ts';
import { clientOf, type Kernel, type KernelMember, memberOf } from './state.ts';
import type { WorkGenerator } from './workItems.ts';
import { setWorkload } from './workload.ts';

export function* executeAction(kernel: Kernel, entry: JournalEntry): WorkGenerator {
  const { action, at } = entry;
  kernel.done++;
  kernel.released.actions.push(entry);
  const row = (kind: number, fields: Partial<Row>) => addRow(kernel, 0, kernel.actionSequence++, makeRow(at, kind, fields));
  row(ROW_KIND.action, { ref: entry.order });
  switch (action.type) {
    case 'crash': {
      const member = memberOf(kernel, action.member);
      if (!member.isUp) return;
      killProcess(kernel, member, at);
      settleConnections(kernel, at);
      row(ROW_KIND.stop, { a: member.ordinal, index: loseUnsavedData(member.disk, at) });
      yield [{ type: 'stop', member: member.ordinal }];
      return;
    }
    case 'restart':
    case 'startExisting':
    case 'forceNewCluster':
      yield* startMember(kernel, action, at);
      return;
    case 'shutdown': {
      const member = memberOf(kernel, action.member);
      if (!member.isUp) return;
      member.isShuttingDown = true;
      notifyMember(member, { time: at, source: 0, sequence: kernel.actionSequence++, input: { type: 'shutdown' } });
      return;
    }
    case 'wipe':
      wipeMember(kernel, memberOf(kernel, action.member), at, action.isDestroyed);
      return;
    case 'restore':
      yield* restoreCluster(kernel, action, at);
      return;
    case 'pause': {
      const member = memberOf(kernel, action.member);
      if (member.isUp) pauseProcess(kernel, member, at);
      sendPeerChanges(kernel, at);
      return;
    }
    case 'resume': {
      const member = memberOf(kernel, action.member);
      if (!member.isPaused) return;
      resumeProcess(kernel, member, at);
      sendPeerChanges(kernel, at);
      // It must precede all other input at this instant, including an election timeout that was triggered during the pause.
      notifyMember(member, { time: at, source: 0, sequence: -1, input: { type: 'resume' } });
      return;
    }
    case 'electionTimeout': {
      const members = action.members.map((ordinal) => memberOf(kernel, ordinal)).filter((member) => member.isUp);
      const time = Math.max(at, ...members.map((member) => quietFrom(kernel, member)));
      for (const member of members) {
        notifyMember(member, { time, source: 0, sequence: kernel.actionSequence++, input: { type: 'electionTimeout' } });
      }
      return;
    }
    case 'timeoutFirst':
      for (const member of kernel.members.filter(({ isUp }) => isUp)) {
        const ticks = chosenTimeoutTicks(electionTicks(kernel.scenario.options), member.ordinal === action.member);
        const input = { type: 'setElectionTimeout', ticks } as const;
        notifyMember(member, { time: at, source: 0, sequence: kernel.actionSequence++, input });
      }
      return;
    case 'disk':
    case 'clock':
      applyMachineFault(kernel, action, at);
      return;
    case 'cut':
      for (const [from, to] of action.links) {
        if (!cutLink(linkOf(kernel.network, from, to), action.cause)) continue;
        row(ROW_KIND.link, { a: from, b: to, p: 1 });
        const target = memberOf(kernel, to);
        for (const lost of takeFromLink(kernel, from, to, at, () => true)) {
          row(ROW_KIND.lost, { a: from, b: to, ref: lost.ref });
          loseSnapshot(kernel, lost, target, at, PEER_TIMEOUT);
        }
      }
      settleConnections(kernel, at);
      return;
    case 'heal':
      for (const [from, to] of action.links) {
        if (healLink(linkOf(kernel.network, from, to), action.cause)) row(ROW_KIND.link, { a: from, b: to, p: 0 });
      }
      settleConnections(kernel, at);
      return;
    case 'slow':
      for (const [from, to] of action.links) setLatency(kernel.network, kernel.scenario, from, to, action.latency);
      return;
    case 'dropMessage':
    case 'delayMessage':
    case 'duplicateMessage':
    case 'dropNext':
    case 'drop':
    case 'hold':
    case 'release':
    case 'loss':
    case 'duplicate':
    case 'reorder':
    case 'healMessages':
      executeMessageFault(kernel, action, entry);
      return;
    case 'pauseClient':
    case 'resumeClient':
      return;
    case 'isolateClient':
    case 'rejoinClient':
      setClientIsolated(kernel, clientOf(kernel, action.client), action.type === 'isolateClient', at);
      return;
    case 'workload':
      setWorkload(kernel, action, at);
      return;
    case 'call': {
      const client = clientOf(kernel, action.client);
      applyClientEffects(kernel, client, at, beginCall(client.client, action));
      return;
    }
    case 'cancel':
      for (const client of kernel.clients.values()) applyClientEffects(kernel, client, at, cancelCall(client.client, action.call));
      return;
    default:
      unreachable(action);
  }
}

/** The time just after the last in-flight message from a stopped member reaches this member; 0 if there is none. */
function quietFrom(kernel: Kernel, member: KernelMember): SimTime {
  const last = sortedInbox(member).findLast(({ from }) => from > 0 && !memberOf(kernel, from).isUp);
  return last === undefined ? 0 : last.time + 1;
}
