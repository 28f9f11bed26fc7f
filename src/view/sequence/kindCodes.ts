/** The codes by which the sequence index stores an event's kind: positions in `SEQUENCE_KINDS`. */
import { MESSAGE_CODE } from '../../sim/index.ts';
import { SEQUENCE_KINDS, type SequenceKind } from './events.ts';

export const kindCode = (kind: SequenceKind) => SEQUENCE_KINDS.indexOf(kind);

const MESSAGE_KINDS: Readonly<Record<keyof typeof MESSAGE_CODE, SequenceKind>> = {
  other: 'peer',
  append: 'replication',
  commit: 'replication',
  ack: 'replication',
  reject: 'replication',
  forward: 'replication',
  heartbeat: 'heartbeat',
  heartbeatAck: 'heartbeat',
  heartbeatRead: 'read',
  heartbeatAckRead: 'read',
  readIndex: 'read',
  readIndexAnswer: 'read',
  preVote: 'election',
  preVoteGranted: 'election',
  preVoteRefused: 'election',
  vote: 'election',
  voteGranted: 'election',
  voteRefused: 'election',
  timeoutNow: 'election',
  snapshot: 'snapshot',
};

let kindsByMessageCode: readonly number[] | undefined;

export function messageKindCode(code: number): number {
  kindsByMessageCode ??= Object.entries(MESSAGE_CODE)
    .sort(([, a], [, b]) => a - b)
    .map(([name]) => kindCode(MESSAGE_KINDS[name as keyof typeof MESSAGE_CODE])); // the names are the keys of MESSAGE_CODE
  return kindsByMessageCode[code] ?? kindCode('peer');
}
