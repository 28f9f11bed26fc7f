/** Dispatches the outcomes of writes that a member proposed itself: lease revocations, lease checkpoints and auto-compactions. */
import { unreachable } from '../../base/index.ts';
import { onCheckpointCleared } from './calls/leaseRequests.ts';
import { onCheckpointed, onRevoked } from './calls/lessor.ts';
import { onCompacted } from './disk/autoCompaction.ts';
import type { Member } from './state/memberState.ts';

/** Handles all queued outcomes. A handler can start a write that fails immediately, hence the loop. */
export function handleInternalOutcomes(member: Member): void {
  while (member.writes.internalOutcomes.length > 0) {
    const outcomes = member.writes.internalOutcomes;
    member.writes.internalOutcomes = [];
    for (const outcome of outcomes) {
      const { request } = outcome;
      switch (request.type) {
        case 'leaseRevoke':
          onRevoked(member, request.id, outcome);
          break;
        case 'leaseCheckpoint':
          onCheckpointed(member, outcome);
          onCheckpointCleared(member, outcome);
          break;
        case 'compaction':
          onCompacted(member, outcome);
          break;
        default:
          unreachable(request);
      }
    }
  }
}
