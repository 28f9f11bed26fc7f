/** Feeds a run's released output to the client checkers in time order, and bounds their memory. */
import { chunkDrop, chunkPush, chunkSlice } from '../../../base/index.ts';
import { snapshotFileId } from '../../../engine/server/index.ts';
import { withMachineFault } from '../../environment/machine.ts';
import type { ClientNotification, ReleasedOutput } from '../../kernel/index.ts';
import type { CallAction, JournalEntry } from '../../run/action.ts';
import type { SimTime } from '../../run/scenario.ts';
import { ROW_KIND, type Row } from '../../run/trace.ts';
import { followRow, recordProposals } from './followLog.ts';
import { recordRenewal } from './leases.ts';
import { accessOf, checkResponse } from './linearizability.ts';
import { forgetBefore } from './modelStore.ts';
import { mayDelete, newestBefore } from './realTimeOrder.ts';
import type { ClientChecker, Operation } from './state.ts';
import { checkWatchMessage, createWatch } from './watches.ts';

/**
 * Checks the output of one advance. All output must be passed, from time 0; the findings do not depend on how it is divided.
 *
 * @param beforeRow keeps the checker's `Judge` in step with it
 */
export function checkClients(checker: ClientChecker, released: ReleasedOutput, beforeRow: (row: Row) => void): void {
  const { actions, rows, notifications } = released;
  recordProposals(checker, released);
  let nextAction = 0;
  let nextNotification = 0;
  /** Within an instant, actions come first and notifications last. */
  const catchUp = (time: SimTime): SimTime => {
    for (;;) {
      const action = actions[nextAction];
      const item = notifications[nextNotification];
      if (action !== undefined && action.at <= time && (item === undefined || action.at <= item.time)) {
        onAction(checker, action);
        nextAction++;
      } else if (item !== undefined && item.time < time) {
        onNotification(checker, item);
        nextNotification++;
      } else return Math.min(action?.at ?? Number.POSITIVE_INFINITY, item?.time ?? Number.POSITIVE_INFINITY);
    }
  };
  let due = 0;
  for (const row of rows) {
    if (row.time >= due) due = catchUp(row.time);
    beforeRow(row);
    onRow(checker, row);
  }
  catchUp(Number.POSITIVE_INFINITY);
  forgetOldest(checker);
}

function onRow(checker: ClientChecker, row: Row): void {
  switch (row.kind) {
    case ROW_KIND.answer: {
      const operation = checker.byCall.get(row.ref);
      const receiver = operation ?? checker.watches.get(row.ref);
      if (receiver !== undefined) receiver.server = checker.slots[row.b]?.process;
      if (operation !== undefined) operation.servedAt = row.time;
      return;
    }
    case ROW_KIND.boot:
    case ROW_KIND.wipe:
    case ROW_KIND.role:
    case ROW_KIND.append:
    case ROW_KIND.apply:
    case ROW_KIND.snapshot:
    case ROW_KIND.stop:
      followRow(checker, row);
      return;
    default:
  }
}

function onAction(checker: ClientChecker, { action, at }: JournalEntry): void {
  if (action.type === 'call') onCall(checker, action, at);
  else if (action.type === 'clock') checker.machines = withMachineFault(checker.machines, action, at);
  else if (action.type === 'restore') checker.restore = action;
}

function onCall(checker: ClientChecker, action: CallAction, called: SimTime): void {
  const { request } = action;
  if (request.type === 'watch') checker.watches.set(action.call, createWatch(action, request));
  if (accessOf(request) === undefined && request.type !== 'leaseKeepAlive' && request.type !== 'alarm') return;
  if (mayDelete(request)) checker.hasDeletes = true;
  const { compaction } = checker.acknowledged;
  const operation: Operation = {
    action,
    called,
    returned: Number.POSITIVE_INFINITY,
    outcome: undefined,
    revision: 0,
    server: undefined,
    servedAt: 0,
    isRetried: false,
    after: newestBefore(checker.acknowledged, called),
    afterCompaction: compaction?.returned === called ? undefined : compaction,
    machines: checker.machines,
    predictions: undefined,
    point: undefined,
    staleness: undefined,
    isUndecided: false,
  };
  checker.byCall.set(action.call, operation);
  if (request.type !== 'alarm') chunkPush(checker.operations, operation);
}

function onNotification(checker: ClientChecker, item: ClientNotification): void {
  if (item.type === 'begin') {
    onCall(checker, item.action, item.time);
    return;
  }
  const operation = checker.byCall.get(item.call);
  if (item.type === 'message') {
    const watch = checker.watches.get(item.call);
    const { response } = item;
    if (watch !== undefined && response.type === 'watch') checkWatchMessage(checker, watch, response, item.time);
    else if (response.type === 'snapshot' && response.remainingBytes === 0)
      checker.acknowledged.snapshots.set(snapshotFileId(response.blob), response.header.revision);
  } else if (operation === undefined) {
    if (item.type === 'end') checker.watches.delete(item.call);
  } else if (item.type === 'failed') operation.isRetried = true;
  else onReturn(checker, operation, item);
}

function onReturn(checker: ClientChecker, operation: Operation, { time, outcome }: ClientNotification & { type: 'end' }): void {
  operation.returned = time;
  operation.outcome = outcome;
  if (outcome.type === 'ok') operation.revision = outcome.response.header.revision;
  checkResponse(checker, operation, outcome);
  if (outcome.type === 'ok' && operation.server?.baseline === checker.baseline) recordRenewal(checker, operation, outcome.response);
  // These would keep every earlier operation alive.
  operation.after = undefined;
  operation.afterCompaction = undefined;
  operation.predictions = undefined;
  if (operation.action.request.type === 'alarm') checker.byCall.delete(operation.action.call);
}

/** Cuts a list back to the retention once it is half as long again, so that the cost per item is constant. */
function forgetOldest({ retention, operations, byCall, acknowledged, model, proposals }: ClientChecker): void {
  const limit = retention * 1.5;
  if (operations.end - operations.start > limit) {
    for (const operation of chunkSlice(operations, operations.start, operations.end - retention)) {
      const { call, request } = operation.action;
      byCall.delete(call);
      if (acknowledged.writes.get(operation.revision) === operation) acknowledged.writes.delete(operation.revision);
      if ('key' in request && acknowledged.writeOfKey.get(request.key) === operation) acknowledged.writeOfKey.delete(request.key);
    }
    chunkDrop(operations, operations.end - retention);
  }
  const { entries, store } = model;
  if (entries.end - entries.start > limit) chunkDrop(entries, entries.end - retention);
  if (store.revisions.end - store.revisions.start > limit) forgetBefore(store, store.revisions.end - retention);
  if (proposals.size > limit) for (const index of [...proposals.keys()].slice(0, -retention)) proposals.delete(index);
}
