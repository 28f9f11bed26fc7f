/** Observes the replay of one window and records its events. It follows the kernel through its trace rows. */

import type { MemberOutput } from '../../engine/server/index.ts';
import { isLinkCut, linkOf } from '../environment/network.ts';
import type { Host } from '../host/index.ts';
import { ADDRESS_SOURCE, type Kernel, type RunObserver } from '../kernel/index.ts';
import { AnswerRow, SendRow, StopRow } from '../run/rowFields.ts';
import { ROW_KIND, type Row } from '../run/trace.ts';
import { actionRef, type EventRef, lossRef, memberRef, messageRef, START_REF } from './eventRef.ts';
import { cutAction, lastAction, lastStop, shutdownAction, stopKey } from './faultCauses.ts';
import {
  type Attribution,
  createInputContext,
  createMemberTrace,
  lastMarkedEvent,
  type MemberTrace,
  mark,
  triggerOf,
  unsentMessages,
} from './memberTrace.ts';
import { raftStateOf } from './raftState.ts';
import { createRecording, type EventRecording, type RunBetweenAdvances, record } from './recording.ts';
import { traceServer } from './traceChanges.ts';
import { createClientObserver, responseKey } from './traceClients.ts';
import { refusalKey, requestRef, sentKey, sentRef, traceBoot, traceInput } from './traceInputs.ts';
import { traceMessageFault } from './traceMessageFaults.ts';
import { traceServerStep } from './traceServerSteps.ts';
import { createStepObserver } from './traceSteps.ts';

interface Tracer extends RunBetweenAdvances {
  readonly recording: EventRecording;
  /** The running processes that have had an input in this window, by ordinal. */
  readonly members: Map<number, MemberTrace>;
  /** The outputs of each member's last result, by sequence number. */
  readonly outputs: Map<number, Map<number, { readonly output: MemberOutput; readonly attribution: Attribution }>>;
  /** The action that cut each link; cleared by every action. */
  readonly cuts: Map<string, EventRef>;
}

/** Records the events of a run while `advance` simulates it. The run is left without observers. */
export function traceRun({ kernel, hosts }: RunBetweenAdvances, advance: () => void): EventRecording {
  const recording = createRecording();
  const tracer: Tracer = { kernel, hosts, recording, members: new Map(), outputs: new Map(), cuts: new Map() };
  if (!kernel.hasStarted) record(recording, 0, START_REF, null, { kind: 'start' });
  kernel.observer = createObserver(tracer);
  advance();
  kernel.observer = undefined;
  for (const trace of tracer.members.values()) {
    const { member } = trace.host;
    member.observer = undefined;
    member.raft.observer = undefined;
    for (const [position, message] of unsentMessages(member).entries()) {
      mark(trace, `unsent ${position}`, trace.origins.get(message) ?? START_REF);
    }
  }
  return recording;
}

function createObserver(tracer: Tracer): RunObserver {
  const { kernel, recording, members } = tracer;
  return {
    ...createClientObserver(recording, kernel),
    onBoot(host, time) {
      const trace = attach(tracer, host, time);
      const boot = traceBoot(
        trace,
        lastAction(kernel, () => true),
      );
      trace.handling.trigger = boot;
      for (const message of unsentMessages(host.member)) trace.origins.set(message, boot);
    },
    beforeInput(host, input, time, delivery) {
      const trace = members.get(host.config.ordinal) ?? resume(tracer, host, time);
      trace.handling = createInputContext(host, input, time, START_REF);
      trace.handling.trigger = traceInput(trace, input, delivery);
    },
    afterInput(host, outputs) {
      const trace = members.get(host.config.ordinal);
      if (trace !== undefined) traceServer(trace, outputs);
    },
    onResult(member, { outputs }) {
      const trace = members.get(member);
      if (trace === undefined) return;
      const isBoot = trace.handling.input === undefined;
      if (isBoot)
        traceServer(
          trace,
          outputs.flatMap(({ output }) => (output.type === 'safe' ? [] : output)),
        );
      const attributed = new Map();
      for (const { sequence, output } of outputs) {
        const attribution = output.type === 'safe' ? undefined : trace.attributions.get(output);
        if (attribution !== undefined) attributed.set(sequence, { output, attribution });
      }
      trace.attributions.clear();
      tracer.outputs.set(member, attributed);
    },
    onRow: (row, source, sequence) => traceRow(tracer, row, source, sequence),
  };
}

function attach({ recording, kernel, members }: Tracer, host: Host, time: number): MemberTrace {
  const trace = createMemberTrace(recording, kernel, host, createInputContext(host, undefined, time, START_REF));
  host.member.observer = (step) => traceServerStep(trace, step);
  host.member.raft.observer = createStepObserver(trace);
  members.set(trace.ordinal, trace);
  return trace;
}

/** Attaches to a process that booted before this window. */
function resume(tracer: Tracer, host: Host, time: number): MemberTrace {
  const trace = attach(tracer, host, time);
  for (const [position, message] of unsentMessages(host.member).entries())
    trace.origins.set(message, lastMarkedEvent(trace, `unsent ${position}`));
  return trace;
}

function traceRow(tracer: Tracer, row: Row, source: number, sequence: number): void {
  const { kernel, recording } = tracer;
  const { time, a, b, ref } = row;
  switch (row.kind) {
    case ROW_KIND.action: {
      const entry = kernel.journal[ref];
      tracer.cuts.clear();
      if (entry !== undefined) record(recording, 0, actionRef(entry), null, { kind: 'action', order: ref, action: entry.action });
      return;
    }
    case ROW_KIND.stop:
      traceStop(tracer, row);
      return;
    case ROW_KIND.send:
      traceSend(tracer, row, sequence);
      return;
    case ROW_KIND.messageFault:
      traceMessageFault(kernel, recording, row, source);
      return;
    case ROW_KIND.lost: {
      const sent = sentRef(recording, ref);
      const isRefused = source > ADDRESS_SOURCE;
      const reason = !isRefused ? 'cut' : hasStopped(kernel, b) ? 'stopped' : 'absent';
      const cause = reason === 'cut' ? lastAction(kernel, () => true) : reason === 'stopped' ? lastStop(recording, b) : sent;
      const loss = record(recording, source, lossRef(ref, time), cause, {
        kind: 'loss',
        flight: ref,
        from: a,
        to: b,
        reason,
        sent,
      });
      if (isRefused) recording.marks.set(refusalKey(b, sequence), loss);
      return;
    }
    case ROW_KIND.drop: {
      let cause = hasStopped(kernel, b) ? lastStop(recording, b) : requestRef(recording, a, ref, b);
      if (kernel.members[b - 1]?.isShuttingDown === true) cause = shutdownAction(kernel, b);
      const body = { kind: 'requestLoss', member: b, client: a, call: ref } as const;
      recording.marks.set(refusalKey(b, sequence), record(recording, source, memberRef('requestLoss', b, time, ref), cause, body));
      return;
    }
    case ROW_KIND.answer: {
      const found = tracer.outputs.get(b)?.get(sequence);
      if (found === undefined) return;
      const { output, attribution } = found;
      const result = {
        response: 'response' in output ? output.response : undefined,
        error: 'error' in output ? output.error : undefined,
      };
      const body = {
        kind: 'response',
        member: b,
        client: a,
        call: ref,
        arrivesAt: AnswerRow.arrivesAt(row),
        ...result,
        txn: attribution.txn,
      } as const;
      const response = record(recording, b, memberRef('response', b, time, ref), attribution.cause, body, attribution.order);
      recording.marks.set(responseKey(b, time, sequence), response);
      return;
    }
    default:
      return;
  }
}

/** Whether a process has ever ended in this slot. */
function hasStopped({ members }: Kernel, member: number): boolean {
  const slot = members[member - 1];
  return slot !== undefined && slot.incarnation > (slot.isUp ? 1 : 0);
}

function traceStop({ kernel, hosts, recording, members }: Tracer, row: Row): void {
  const { time, a: member } = row;
  const trace = members.get(member);
  const host = hosts.get(member);
  const reason = StopRow.reason(row);
  const hasThrown = reason === 'threw' || reason === 'panic';
  let cause = reason === 'shutdown' ? shutdownAction(kernel, member) : lastAction(kernel, () => true);
  if (trace !== undefined && hasThrown) cause = triggerOf(trace);
  else if (trace !== undefined && reason === 'removed') cause = lastMarkedEvent(trace, 'removal');
  const state = host === undefined || hasThrown ? undefined : raftStateOf(host);
  const stop = record(recording, member, memberRef('stop', member, time), cause, { kind: 'stop', member, reason, state });
  recording.marks.set(stopKey(member), stop);
  members.delete(member);
}

function traceSend(tracer: Tracer, row: Row, sequence: number): void {
  const { time, a: from, b: to, ref: flight } = row;
  const { kernel, recording, cuts } = tracer;
  const found = tracer.outputs.get(from)?.get(sequence);
  if (found === undefined) return;
  const { output, attribution } = found;
  if (output.type !== 'send' && output.type !== 'sendPeer') return;
  const { cause, origin, waitedFor, order } = attribution;
  const arrivesAt = time + SendRow.latency(row);
  const body =
    output.type === 'send'
      ? ({ kind: 'message', flight, from, to, arrivesAt, origin, waitedFor, message: output.message } as const)
      : ({ kind: 'peerMessage', flight, from, to, arrivesAt, origin, waitedFor, message: output.message } as const);
  const sent = record(recording, from, messageRef(flight, time), cause, body, order);
  recording.marks.set(sentKey(flight), sent);
  // On a link that is not cut, the next row says which fault has dropped it.
  if (!SendRow.isLost(row) || !isLinkCut(linkOf(kernel.network, from, to))) return;
  const link = `${from}>${to}`;
  const cut = cuts.get(link) ?? cutAction(kernel, from, to);
  cuts.set(link, cut);
  record(recording, from, lossRef(flight, time), cut, { kind: 'loss', flight, from, to, reason: 'cut', sent }, order);
}
