/** The Raft message type of each kind of message that the stage draws. */
import type { LinkMessageType } from '../../sim/index.ts';
import type { FlightKind } from './frame.ts';

/** `other` is a peer HTTP call or a rare Raft message; the trace does not say which. */
export const MESSAGE_TYPE_OF: Readonly<Record<FlightKind, LinkMessageType | ''>> = {
  append: 'MsgApp',
  commit: 'MsgApp',
  ack: 'MsgAppResp',
  reject: 'MsgAppResp',
  heartbeat: 'MsgHeartbeat',
  heartbeatAck: 'MsgHeartbeatResp',
  preVote: 'MsgPreVote',
  preVoteGranted: 'MsgPreVoteResp',
  preVoteRefused: 'MsgPreVoteResp',
  vote: 'MsgVote',
  voteGranted: 'MsgVoteResp',
  voteRefused: 'MsgVoteResp',
  snapshot: 'MsgSnap',
  timeoutNow: 'MsgTimeoutNow',
  forward: 'MsgProp',
  readIndex: 'MsgReadIndex',
  readIndexAnswer: 'MsgReadIndexResp',
  other: '',
};
