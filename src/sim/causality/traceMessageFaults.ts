/** Records what the user's message faults did: their rows become losses, copies and changes of a message's arrival. */

import type { Kernel } from '../kernel/index.ts';
import { MessageFaultRow } from '../run/rowFields.ts';
import { isLossEffect, type Row } from '../run/trace.ts';
import { actionRef, lossRef, messageFaultRef, messageRef, START_REF } from './eventRef.ts';
import { amend, type EventRecording, record } from './recording.ts';
import { sentKey, sentRef } from './traceInputs.ts';

export function traceMessageFault(kernel: Kernel, recording: EventRecording, row: Row, source: number): void {
  const { time, a: from, b: to, ref: flight } = row;
  const effect = MessageFaultRow.effect(row);
  const entry = kernel.journal[MessageFaultRow.order(row)];
  const action = entry === undefined ? START_REF : actionRef(entry);
  if (effect === 'absent') {
    amend<'action'>(recording, action, { isIneffective: true });
    return;
  }
  if (effect === 'duplicated') {
    const copy = kernel.members[to - 1]?.inbox.findLast((queued) => queued.from === from && queued.ref === flight);
    if (copy?.input.type !== 'message') return;
    const sending = { flight, from, to, arrivesAt: copy.time, origin: action, waitedFor: null };
    const body = { kind: 'message', ...sending, message: copy.input.message, isCopy: true } as const;
    recording.marks.set(sentKey(flight), record(recording, source, messageRef(flight, time), action, body));
    return;
  }
  const common = { flight, from, to, sent: sentRef(recording, flight) };
  if (isLossEffect(effect)) record(recording, source, lossRef(flight, time), action, { kind: 'loss', ...common, reason: effect });
  else {
    const arrivesAt = effect === 'held' ? undefined : MessageFaultRow.arrivesAt(row);
    record(recording, source, messageFaultRef(effect, flight, time), action, {
      kind: 'messageFault',
      ...common,
      effect,
      arrivesAt,
    });
  }
}
