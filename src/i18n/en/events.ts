/** The sentences and short labels of sequence events, and the event list's controls. */
import type { FlightKind, Role } from '../../view/index.ts';
import { list } from './lists.ts';

/** A message between members. `index` is the last entry that it carries, or the index that it accepts or rejects. */
export interface MessageSubject {
  readonly from: string;
  readonly to: string;
  readonly index: number;
  readonly count: number;
  readonly carriesRead: boolean;
}

const entries = (first: number, last: number) => (first === last ? `entry ${last}` : `entries ${first} to ${last}`);

const ROLES: Readonly<Record<Role, string>> = {
  follower: 'a follower',
  preCandidate: 'a pre-candidate',
  candidate: 'a candidate',
  leader: 'the leader',
};

const message: Readonly<Record<FlightKind, (subject: MessageSubject) => string>> = {
  append: ({ from, to, index, count }) => `${from} sends AppendEntries with ${entries(index - count + 1, index)} to ${to}`,
  commit: ({ from, to }) => `${from} sends its commit index to ${to} in an empty AppendEntries`,
  ack: ({ from, to, index }) =>
    index === 0
      ? `${from} responds to ${to} without accepting an entry`
      : `${from} confirms to ${to} that their logs match up to index ${index}`,
  reject: ({ from, to, index }) => `${from} rejects ${to}’s AppendEntries, because their logs do not match at index ${index}`,
  heartbeat: ({ from, to, carriesRead }) =>
    `${from} sends a heartbeat to ${to}${carriesRead ? ' to confirm its leadership for a read' : ''}`,
  heartbeatAck: ({ from, to, carriesRead }) => `${from} responds to ${to}’s heartbeat${carriesRead ? ' for a read' : ''}`,
  preVote: ({ from, to }) => `${from} asks ${to} for a pre-vote`,
  preVoteGranted: ({ from, to }) => `${from} grants ${to} its pre-vote`,
  preVoteRefused: ({ from, to }) => `${from} sends ${to} a rejection of its PreVote`,
  vote: ({ from, to }) => `${from} sends RequestVote to ${to}`,
  voteGranted: ({ from, to }) => `${from} grants ${to} its vote`,
  voteRefused: ({ from, to }) => `${from} sends ${to} a rejection of its RequestVote`,
  snapshot: ({ from, to }) => `${from} sends InstallSnapshot to ${to}`,
  timeoutNow: ({ from, to }) => `${from} tells ${to} to start an election now, to transfer leadership`,
  forward: ({ from, to }) => `${from} forwards a proposal to ${to}`,
  readIndex: ({ from, to }) => `${from} asks ${to} for a read index`,
  readIndexAnswer: ({ from, to }) => `${from} returns the read index to ${to}`,
  other: ({ from, to }) => `${from} sends a peer message to ${to}`,
};

export const events = {
  /** Ends a sentence, and joins the sentences of one event. */
  sentences: (parts: readonly string[]) => `${parts.join('. ')}.`,
  withDetails: (text: string, details: readonly string[]) => `${text} (${details.join(', ')})`,
  term: (term: number) => `term ${term}`,
  workload: { title: 'Workload', start: 'The workload', within: 'the workload' },

  message,
  lost: {
    cut: () => 'It is lost, because the link is cut',
    stopped: (to: string) => `It is lost, because ${to} is not running`,
    dropped: () => 'It is dropped by a fault that you injected',
    lostAtRandom: () => 'It is lost at random, because the link loses messages',
    overflowed: () => 'It is lost, because the link cannot hold more messages',
  },
  effects: {
    held: 'It is held on the link',
    released: 'It is held on the link, and later released',
    delayed: 'It is delayed',
    reordered: 'It is delayed at random, so others may overtake it',
    duplicated: 'This is a duplicate that the network made',
  },
  request: (client: string, text: string, to: string) => `${client} sends “${text}” to ${to}`,
  response: {
    ok: (from: string, client: string, text: string) => `${from} returns OK to ${client} for “${text}”`,
    compareFailed: (from: string, client: string, text: string) =>
      `${from} returns FAILURE to ${client} for “${text}”, because a compare failed`,
    error: (from: string, client: string, text: string) => `${from} returns an error to ${client} for “${text}”`,
    stream: (from: string, client: string, text: string) => `${from} sends ${client} a message on the stream of “${text}”`,
  },
  abort: {
    timeout: (client: string, text: string) => `${client} times out waiting for “${text}”`,
    canceled: (client: string, text: string) => `${client} cancels “${text}”`,
  },

  /** The predicates of a role event, which `changes` joins. */
  role: {
    changes: (name: string, predicates: readonly string[]) => `${name} ${list(predicates)}`,
    is: (role: Role, term: number) => `is ${ROLES[role]} in term ${term}`,
    becomes: (role: Role, term: number) => `becomes ${ROLES[role]} in term ${term}`,
    stepsDown: (term: number) => `steps down to follower in term ${term}`,
    movesTo: (term: number) => `moves to term ${term}`,
    votesFor: (name: string) => `votes for ${name}`,
    votesForItself: 'votes for itself',
    follows: (name: string) => `follows ${name}`,
    losesLeader: 'no longer knows a leader',
  },
  boot: (name: string) => `${name}’s process starts`,
  stop: {
    crash: (name: string) => `${name}’s process stops`,
    shutdown: (name: string) => `${name} exits after SIGTERM`,
    panic: (name: string) => `${name} panics`,
    alreadyBootstrapped: (name: string) => `${name} fails to start: it has already been bootstrapped`,
    noPeers: (name: string) => `${name} fails to start: no peer responds`,
    notListed: (name: string) => `${name} fails to start: it is not a member`,
    threw: (name: string) => `${name} stops with an internal error`,
    removed: (name: string) => `${name} stops, because it was removed from the cluster`,
  },
  append: (name: string, first: number, last: number, term: number) =>
    `${name} appends ${entries(first, last)} of term ${term} to its log`,
  truncate: (name: string, index: number) => `${name} deletes its conflicting entries from index ${index} on`,
  fsync: (name: string, index: number) => `${name} has persisted its log up to index ${index} (fsync)`,
  commit: (name: string, index: number) => `${name} advances its commit index to ${index}`,
  apply: (name: string, index: number, revision: number) =>
    `${name} applies its log up to index ${index} and is at revision ${revision}`,
  snapshot: (name: string, index: number) => `${name} installs a snapshot up to index ${index}`,
  compact: (name: string, index: number) => `${name} compacts its log up to index ${index}`,
  fault: (done: string) => `User action: ${done}`,

  /** Short labels of arrows and marks. */
  label: {
    entries,
    index: (index: number) => `index ${index}`,
    granted: 'granted',
    rejected: 'rejected',
    read: 'ReadIndex',
    lost: 'lost',
    effects: { held: 'held', released: 'released', delayed: 'delayed', reordered: 'delayed', duplicated: 'duplicate' },
    peer: 'peer message',
    response: { ok: 'OK', compareFailed: 'FAILURE', error: 'error', stream: 'stream message' },
  },
  mermaidTooLarge: (length: number, limit: number) =>
    `The Mermaid text has ${length} characters, and Mermaid draws at most ${limit} by default (maxTextSize). Choose a shorter range.`,

  list: {
    title: 'Events',
    help: 'The arrow keys select an event. Enter inspects it; Shift+Enter or a double click moves the playhead to it.',
    member: (shown: string) => `Member: ${shown}`,
    allMembers: 'All members',
    find: 'Find in the events',
    findShort: 'Find',
    count: (count: number) => (count === 1 ? '1 event' : `${count} events`),
    searching: 'Searching …',
    none: 'No event matches the filters.',
    follow: 'Back to the playhead',
    copy: 'Copy',
    copyAll: 'Copy the listed events as text',
    copied: (count: number) => (count === 1 ? 'Copied 1 event' : `Copied ${count} events`),
    notCopied: 'The browser did not allow copying',
  },
};
