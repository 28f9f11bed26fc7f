/** Reports a lost snapshot to its sender, which would otherwise wait for its receipt forever. */
import type { MemberId } from '../../engine/raft/index.ts';
import type { SimTime } from '../run/scenario.ts';
import { notifyMember } from './inbox.ts';
import { ADDRESS_SOURCE, type Kernel, type KernelMember, memberOf, type QueuedDelivery } from './state.ts';

/** If a lost message is a snapshot or its receipt, notifies the snapshot's sender after a timeout, as its transport would. */
export function loseSnapshot(
  kernel: Kernel,
  { input, from }: QueuedDelivery,
  target: KernelMember,
  time: SimTime,
  after: SimTime,
): void {
  let sender: KernelMember;
  let peer: MemberId;
  if (input.type === 'peerMessage' && input.message.type === 'snapshotReceived') {
    sender = target;
    peer = input.from;
  } else if (input.type === 'message' && input.state !== undefined) {
    sender = memberOf(kernel, from);
    peer = input.message.to;
  } else return;
  notifyMember(sender, {
    // At least a round trip later, because the sender may have run ahead that far.
    time: time + Math.max(after, 2 * kernel.scenario.latency),
    source: ADDRESS_SOURCE + sender.ordinal,
    sequence: sender.addressSequence++,
    input: { type: 'snapshotLost', peer },
  });
}
