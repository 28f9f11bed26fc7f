/** The labels of messages on the stage. The reasons for refusals are in ruleUses.ts. */

export const flightLabels = {
  term: (term: number) => `term ${term}`,
  commit: (index: number) => `commit ${index}`,
  noEntries: 'no entries',
  /** The prevLogIndex and prevLogTerm of an AppendEntries. */
  after: (index: number, term: number) => (index === 0 ? 'from the start' : `after ${index} (term ${term})`),
  has: (index: number) => `has entry ${index}`,
  reply: 'reply',
  rejected: 'rejected',
  heartbeat: 'heartbeat',
  heartbeatAck: 'heartbeat reply',
  forRead: 'for a read',
  preVoteGranted: 'pre-vote granted',
  voteGranted: 'vote granted',
  upTo: (index: number) => `up to ${index}`,
  forward: 'forwarded',
  request: 'request',
  snapshotReceived: 'snapshot received',
  other: 'message',
  lost: (name: string) => `lost: ${name}`,
  /** At a stop that leaves out Raft's names of the messages. */
  saved: 'saved',
  committed: 'committed',
  plain: {
    preVote: 'would you vote for me?',
    preVoteGranted: 'I would',
    vote: 'vote for me',
    voteGranted: 'you have my vote',
    snapshot: 'snapshot',
    timeoutNow: 'start an election',
    readIndex: 'read request',
    readIndexAnswer: 'reply',
  },
  /** For screen readers. */
  title: 'Messages in flight',
  route: (from: string, to: string, label: string) => `${from} to ${to}: ${label}`,
};
