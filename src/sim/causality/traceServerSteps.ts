/** Turns the steps of a member's server into events: applies, confirmed reads and expired leases. */
import { byText, type Id64 } from '../../base/index.ts';
import { currentRevision, newestChanges } from '../../engine/kv/index.ts';
import type { Entry } from '../../engine/raft/index.ts';
import { decodeClusterCommand, decodeCommand, type ServerStep } from '../../engine/server/index.ts';
import { virtualTime } from '../environment/machine.ts';
import { clockOf } from '../host/index.ts';
import type { EventRef } from './eventRef.ts';
import { arrivalOf, currentCause, emit, lastMarkedEvent, type MemberTrace, mark } from './memberTrace.ts';
import { amend } from './recording.ts';
import { claimMessages, markApply, traceCommit, traceConfig, traceServer } from './traceChanges.ts';
import { txnOutcomeOf } from './txnOutcome.ts';

export function traceServerStep(trace: MemberTrace, step: ServerStep): void {
  const { handling, recording, ordinal: member } = trace;
  switch (step.type) {
    case 'proposing': {
      traceServer(trace);
      const { call, requestId } = step;
      const request = trace.host.member.writes.pending.get(requestId)?.request;
      const cause =
        call > 0 ? arrivalOf(trace, call) : request?.type === 'leaseRevoke' ? traceExpiry(trace, request.id) : currentCause(trace);
      trace.proposing = { call, requestId, cause };
      return;
    }
    case 'applying':
      traceServer(trace);
      trace.applying = beginApply(trace, step.entry);
      handling.latest = trace.applying;
      return;
    case 'refused':
      if (trace.applying !== undefined) amend<'apply'>(recording, trace.applying, { error: step.error });
      return;
    case 'applied':
      if (trace.applying !== undefined) endApply(trace, trace.applying);
      return;
    case 'readConfirmed': {
      traceServer(trace);
      const calls = step.reads.map(({ call }) => call).filter((call) => call > 0);
      handling.latest = emit(trace, lastMarkedEvent(trace, 'readState'), {
        kind: 'readConfirmed',
        member,
        calls,
        index: step.index,
      });
      return;
    }
    case 'leaseTimerStarted':
      mark(trace, `lease ${step.lease}`, trace.applying ?? currentCause(trace));
      return;
  }
}

function beginApply(trace: MemberTrace, entry: Entry): EventRef {
  const { kv, raft } = trace.host.member;
  const { type, data, index } = entry;
  const request =
    type === 'EntryNormal' && data && decodeClusterCommand(data) === undefined ? decodeCommand(data).request : undefined;
  const txn = request?.type === 'txn' ? txnOutcomeOf(kv, request) : undefined;
  const result = { revision: currentRevision(kv), changes: [], txn, error: undefined };
  return emit(
    trace,
    lastMarkedEvent(trace, `commit ${index}`),
    { kind: 'apply', member: trace.ordinal, index, entry, commit: raft.log.committed, ...result },
    index,
  );
}

function endApply(trace: MemberTrace, ref: EventRef): void {
  const { recording, seen, handling } = trace;
  const { kv, raft } = trace.host.member;
  const revision = currentRevision(kv);
  if (revision !== seen.revision) amend<'apply'>(recording, ref, { revision, changes: newestChanges(kv) });
  markApply(trace, ref);
  trace.applying = undefined;
  handling.latest = ref;
  if (raft.tracker.config !== seen.config) {
    // A new configuration may have a smaller quorum, or a new peer to probe.
    const config = traceConfig(trace, ref);
    const commit = traceCommit(trace, () => config);
    claimMessages(trace, () => commit ?? config);
  }
  traceServer(trace);
}

function traceExpiry(trace: MemberTrace, lease: Id64): EventRef {
  const { leases, lessor, now } = trace.host.member;
  const granted = leases.byId.get(lease);
  const facts = {
    ttl: granted?.ttl ?? 0,
    expiredAt: virtualTime(clockOf(trace.host), lessor.endsAt.get(lease) ?? now),
    keys: [...(granted?.keys ?? [])].sort(byText),
  };
  const cause = lastMarkedEvent(trace, `lease ${lease}`, (member) => member.lessor.endsAt.get(lease));
  return emit(trace, cause, { kind: 'leaseExpiry', member: trace.ordinal, lease, ...facts }, lease);
}
