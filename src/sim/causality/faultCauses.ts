/** Finds the user's action, or the end of a process, that explains an event. */

import { linkOf } from '../environment/network.ts';
import type { Kernel } from '../kernel/index.ts';
import { type Action, isStart } from '../run/action.ts';
import { hasLink } from '../run/messageFaults.ts';
import { isWorkloadCall, workloadCallStart } from '../run/workload.ts';
import { actionRef, callRef, type EventRef, START_REF } from './eventRef.ts';
import { changeFilter, type EventRecording, markedOrPlaceholder } from './recording.ts';

/** The last executed action that matches; the start if there is none. */
export function lastAction({ journal, done }: Kernel, matches: (action: Action) => boolean): EventRef {
  for (let order = done - 1; order >= 0; order--) {
    const entry = journal[order];
    if (entry !== undefined && matches(entry.action)) return actionRef(entry);
  }
  return START_REF;
}

/** The event that began a call: its action, or the workload's timer. */
export function callAction(kernel: Kernel, call: number): EventRef {
  if (isWorkloadCall(call)) return callRef('workload', call, workloadCallStart(call));
  return lastAction(kernel, (action) => action.type === 'call' && action.call === call);
}

export function shutdownAction(kernel: Kernel, member: number): EventRef {
  return lastAction(kernel, (action) => action.type === 'shutdown' && action.member === member);
}

/** The action behind the oldest cut that still stands on a link. */
export function cutAction(kernel: Kernel, from: number, to: number): EventRef {
  const [cause] = linkOf(kernel.network, from, to).causes;
  return lastAction(kernel, (action) => action.type === 'cut' && action.cause === cause && hasLink(action.links, from, to));
}

/** The last action that could have lost a snapshot between two members, or its receipt. */
export function snapshotLossAction(kernel: Kernel, a: number, b: number): EventRef {
  return lastAction(kernel, (action) => {
    if (action.type === 'crash' || action.type === 'shutdown') return action.member === a || action.member === b;
    if (!('links' in action) || !(hasLink(action.links, a, b) || hasLink(action.links, b, a))) return false;
    if (action.type === 'cut' || action.type === 'loss') return action.type === 'cut' || action.percent > 0;
    const isDrop = action.type === 'drop' || action.type === 'dropNext' || action.type === 'dropMessage';
    return isDrop && (action.message === 'MsgSnap' || action.message === 'peer');
  });
}

/** The last action that could have connected two members, or disconnected them. */
export function connectionAction(kernel: Kernel, a: number, b: number, isConnected: boolean): EventRef {
  const linkType = isConnected ? 'heal' : 'cut';
  const isProcessAction = (action: Action) =>
    isConnected ? isStart(action) : action.type === 'crash' || action.type === 'shutdown';
  return lastAction(kernel, (action) =>
    'links' in action
      ? action.type === linkType && (hasLink(action.links, a, b) || hasLink(action.links, b, a))
      : isProcessAction(action) && 'member' in action && (action.member === a || action.member === b),
  );
}

export function stopKey(member: number): string {
  return `stop ${member}`;
}

/** The last end of a process in this slot. */
export function lastStop(recording: EventRecording, member: number): EventRef {
  const stops = changeFilter(({ kernel }) => {
    const slot = kernel.members[member - 1];
    return slot === undefined ? 0 : slot.incarnation - (slot.isUp ? 1 : 0);
  });
  return markedOrPlaceholder(recording, [stopKey(member)], stops);
}
