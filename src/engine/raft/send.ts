/** Queues outgoing messages, holding back acknowledgements until the state that they promise is durable. */
import { ZERO_ID } from '../../base/index.ts';
import { fatal } from './lineSink.ts';
import { isAcknowledgement, type MessageDraft } from './message.ts';
import type { Raft } from './state.ts';
import type { MessageType } from './types.ts';

/**
 * Queues a message for the next Ready, to be sent immediately or after all earlier state is on disk. Vote messages set their own
 * term, because a pre-vote's is not the member's. Forwarded proposals and reads have none: any leader may take them, and a term
 * would get them dropped as stale. All others get the member's. etcd-io/raft:raft.go (send).
 */
export function send(raft: Raft, message: MessageDraft): void {
  if (message.from === ZERO_ID) message.from = raft.id;
  const { type } = message;
  if (isVoteType(type)) {
    if (message.term === 0) fatal(raft.lines, `term should be set when sending ${type}`);
  } else {
    if (message.term !== 0) fatal(raft.lines, `term should not be set when sending ${type} (was ${message.term})`);
    if (type !== 'MsgProp' && type !== 'MsgReadIndex') message.term = raft.term;
  }
  // A member's own vote or copy counts toward a quorum too, so it waits for the disk, whatever `waitsForDisk` says.
  if (isAcknowledgement(type) && (message.to === raft.id || raft.rules.waitsForDisk(type))) {
    raft.messagesAfterAppend.push(message);
  } else {
    if (message.to === raft.id) fatal(raft.lines, `message should not be self-addressed when sending ${type}`);
    raft.messages.push(message);
  }
}

function isVoteType(type: MessageType): boolean {
  return type === 'MsgVote' || type === 'MsgVoteResp' || type === 'MsgPreVote' || type === 'MsgPreVoteResp';
}
