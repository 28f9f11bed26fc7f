/** The kinds of message that the stage draws, and the Raft message type of each. */
import type { LinkMessageType } from '../../sim/index.ts';

/** Message kinds as drawn. */
export type FlightKind =
  | 'append' // with entries
  | 'commit' // append without entries
  | 'ack' // append accepted
  | 'reject' // append rejected
  | 'heartbeat'
  | 'heartbeatAck'
  | 'preVote'
  | 'vote'
  | 'preVoteGranted'
  | 'preVoteRefused'
  | 'voteGranted'
  | 'voteRefused'
  | 'snapshot'
  | 'timeoutNow'
  | 'forward' // a proposal forwarded to the leader
  | 'readIndex'
  | 'readIndexAnswer'
  | 'other';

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
