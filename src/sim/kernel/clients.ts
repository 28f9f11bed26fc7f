/** Runs the simulated clients: feeds them their queued events, and turns their effects into deliveries, timers and trace rows. */

import { assert } from '../../base/index.ts';
import { type ClientEffect, type ClientEvent, callsAt } from '../environment/client/state.ts';
import { handleClientEvent } from '../environment/client.ts';
import type { SimTime } from '../run/scenario.ts';
import { CALL_PHASES, makeRow, OUTCOME_CODE, ROW_KIND } from '../run/trace.ts';
import { encodeWorkloadRequest, isWorkloadCall } from '../run/workload.ts';
import { hasEventBy, pushEvent, removeFirstEvent } from './eventQueue.ts';
import { enqueue } from './inbox.ts';
import { addRow } from './releaseRows.ts';
import { CLIENT_SOURCE, type ClientNotification, type Kernel, type KernelClient, memberOf } from './state.ts';
import { scheduleWorkloadCall } from './workload.ts';

/** Isolation resets the client's connections: both ends notice after the client latency, and drop their open calls. */
export function setClientIsolated(kernel: Kernel, owner: KernelClient, isIsolated: boolean, time: SimTime): void {
  const { client } = owner;
  if (!isIsolated) delete client.isIsolated;
  if (!isIsolated || client.isIsolated) return;
  client.isIsolated = true;
  const arrival = time + kernel.scenario.clientLatency;
  for (const { ordinal: member } of kernel.members) {
    for (const { call, attempt } of callsAt(client, member)) {
      applyClientEffects(kernel, owner, time, [{ type: 'cancel', call, member }]);
      notifyClient(kernel, client.ordinal, arrival, CLIENT_SOURCE + client.ordinal, owner.sequence++, {
        type: 'lost',
        call,
        attempt,
      });
    }
  }
}

/**
 * Processes a client's queued events before `until`. A deadline also waits for all earlier events of the run, because a response
 * that is sent just before it must still find its call open (see {@link ownerOf}).
 *
 * @param next the time of the run's earliest event
 */
export function runClient(kernel: Kernel, client: KernelClient, until: SimTime, next: SimTime): void {
  const { heap } = client.inbox;
  for (let head = heap[0]; head !== undefined && head.time < until; head = heap[0]) {
    const { time, event } = head;
    if (event.type === 'deadline' && time > next && client.client.calls.has(event.call)) return;
    removeFirstEvent(client.inbox);
    kernel.observer?.onClientEvent(client.client, head);
    if (event.type === 'begin') {
      const notifications: ClientNotification = {
        type: 'begin',
        call: event.call,
        action: event.action,
        time,
        client: client.client.ordinal,
      };
      kernel.pendingRows.push({ source: head.source, sequence: client.sequence++, time, row: undefined, notifications });
      scheduleWorkloadCall(kernel, time + 1);
    }
    applyClientEffects(kernel, client, time, handleClientEvent(client.client, event));
  }
}

export function applyClientEffects(kernel: Kernel, client: KernelClient, time: SimTime, effects: readonly ClientEffect[]): void {
  const { ordinal } = client.client;
  const source = CLIENT_SOURCE + ordinal;
  const arrival = time + kernel.scenario.clientLatency;
  kernel.observer?.onClientEffects(client.client, time, effects);
  for (const effect of effects) {
    const sequence = client.sequence++;
    switch (effect.type) {
      case 'send': {
        const { call, attempt, request, requireLeader, token } = effect;
        const member = memberOf(kernel, effect.member);
        const index = isWorkloadCall(call) ? encodeWorkloadRequest(request) : 0;
        const r = arrival - time;
        addRow(kernel, source, sequence, {
          time,
          kind: ROW_KIND.call,
          a: ordinal,
          b: member.ordinal,
          term: 0,
          index,
          p: 0,
          q: 0,
          r,
          ref: call,
        });
        if (client.client.calls.get(call)?.isLoggingIn && !isWorkloadCall(call))
          addRow(
            kernel,
            source,
            sequence,
            makeRow(time, ROW_KIND.phase, { a: member.ordinal, p: CALL_PHASES.indexOf('login'), ref: call }),
          );
        if (member.isPaused) {
          const type = effect.hasChoice ? 'unreachable' : 'pending';
          notifyClient(kernel, ordinal, arrival, source, sequence, { type, call, attempt });
          if (effect.hasChoice) break;
        }
        enqueue(member, {
          time: arrival,
          source,
          sequence,
          input: { type: 'request', call, request, requireLeader, token },
          incarnation: member.incarnation,
          from: 0,
          client: ordinal,
          attempt,
          ref: call,
        });
        break;
      }
      case 'cancel': {
        const member = memberOf(kernel, effect.member);
        const input = { type: 'cancel' as const, call: effect.call };
        const { incarnation } = member;
        enqueue(member, {
          time: arrival,
          source,
          sequence,
          input,
          incarnation,
          from: 0,
          client: ordinal,
          attempt: 0,
          ref: effect.call,
        });
        break;
      }
      case 'wait':
        notifyClient(kernel, ordinal, time + effect.delay, source, sequence, effect.event);
        break;
      case 'deliver': {
        const { call, response } = effect;
        const index = client.client.calls.get(call)?.nextRevision ?? 0;
        const events = response.type === 'watch' && { term: response.header.revision, index, p: response.events.length };
        const row = makeRow(time, ROW_KIND.receive, { a: ordinal, ref: call, ...events });
        addRow(kernel, source, sequence, row, { type: 'message', time, client: ordinal, call, response });
        break;
      }
      case 'failed': {
        const notifications: ClientNotification = { ...effect, time, client: ordinal };
        kernel.pendingRows.push({ source, sequence, time, row: undefined, notifications });
        break;
      }
      case 'end': {
        const { call, outcome } = effect;
        const p = OUTCOME_CODE[outcome.type];
        const row = { time, kind: ROW_KIND.end, a: ordinal, b: 0, term: 0, index: 0, p, q: 0, r: 0, ref: call };
        addRow(kernel, source, sequence, row, { type: 'end', time, client: ordinal, call, outcome });
        break;
      }
    }
  }
}

export function notifyClient(
  kernel: Kernel,
  ordinal: number,
  time: SimTime,
  source: number,
  sequence: number,
  event: ClientEvent,
): void {
  const client = kernel.clients.get(ordinal);
  assert(client !== undefined, 'the client exists', { ordinal });
  pushEvent(client.inbox, { time, source, sequence, event });
}

/**
 * The client that has the call open at `time`, unless it is isolated. A member may have run ahead of it, past a deadline that is
 * still queued.
 */
export function ownerOf(
  kernel: Kernel,
  call: number,
  time: SimTime,
): { readonly client: number; readonly attempt: number } | undefined {
  for (const { client, inbox } of kernel.clients.values()) {
    const open = client.calls.get(call);
    if (open === undefined) continue;
    const hasExpired = hasEventBy(inbox, time, ({ event }) => event.type === 'deadline' && event.call === call);
    return hasExpired || client.isIsolated ? undefined : { client: client.ordinal, attempt: open.attempt };
  }
  return undefined;
}
