/** Lists a Raft message's fields by etcd's names and by those of the paper's Figures 2 and 13. */
import type { Bytes } from '../../base/index.ts';
import { decodePosition, type MemberId, type Message } from '../../engine/raft/index.ts';
import { entriesValue, type FieldValue, membersValue, numberValue, proposalsValue, termValue, textValue } from './fieldValue.ts';

/** The key of a field's explanation in `i18n`. */
export type FieldMeaning =
  | 'senderTerm'
  | 'proposedTerm'
  | 'prevIndex'
  | 'prevTerm'
  | 'commit'
  | 'heartbeatCommit'
  | 'matched'
  | 'rejectedIndex'
  | 'hintIndex'
  | 'hintTerm'
  | 'lastIndex'
  | 'lastTerm'
  | 'transfer'
  | 'read'
  | 'readId'
  | 'readIndex'
  | 'proposals'
  | 'snapshotIndex'
  | 'snapshotTerm';

export interface MessageField {
  /** '' = the paper has no such field. */
  readonly paperName: string;
  /** The name in raftpb. */
  readonly etcd: string;
  /** etcd's value. The paper's `success` and `voteGranted` are the negation of `reject`. */
  readonly value: FieldValue;
  readonly meaning: FieldMeaning | undefined;
}

type OrdinalOf = (id: MemberId) => number;

/** The fields that the message's type uses. Its type and receiver are not among them. */
export function messageFields(message: Message, ordinalOf: OrdinalOf): readonly MessageField[] {
  const { type, index, logTerm, commit, entries, context, reject } = message;
  const isForNextTerm = type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !reject);
  const term = field('term', 'term', termValue(message.term), isForNextTerm ? 'proposedTerm' : 'senderTerm');
  const from = (paperName: string) => field(paperName, 'from', membersValue(ordinalOf(message.from)));
  const rejection = (paperName: string) => field(paperName, 'reject', { type: 'boolean', value: reject });
  const read = () => (context ? [field('', 'context', numberValue(decodePosition(context)), 'read')] : []);
  const readId = () => field('', 'entries', textValue(entries.map(({ data }) => hexOf(data ?? '')).join(' ')), 'readId');
  switch (type) {
    case 'MsgApp':
      return [
        term,
        from('leaderId'),
        field('prevLogIndex', 'index', numberValue(index), 'prevIndex'),
        field('prevLogTerm', 'logTerm', termValue(logTerm), 'prevTerm'),
        field('entries[]', 'entries', entriesValue(entries)),
        field('leaderCommit', 'commit', numberValue(commit), 'commit'),
      ];
    case 'MsgAppResp':
      if (isTermNotice(message)) return [term, from('')];
      if (!reject) return [term, from(''), rejection('success'), field('', 'index', numberValue(index), 'matched')];
      return [
        term,
        from(''),
        rejection('success'),
        field('', 'index', numberValue(index), 'rejectedIndex'),
        field('', 'rejectHint', numberValue(message.rejectHint), 'hintIndex'),
        field('', 'logTerm', termValue(logTerm), 'hintTerm'),
      ];
    case 'MsgHeartbeat':
      return [term, from('leaderId'), field('leaderCommit', 'commit', numberValue(commit), 'heartbeatCommit'), ...read()];
    case 'MsgHeartbeatResp':
      return [term, from(''), ...read()];
    case 'MsgVote':
    case 'MsgPreVote':
      return [
        term,
        from('candidateId'),
        field('lastLogIndex', 'index', numberValue(index), 'lastIndex'),
        field('lastLogTerm', 'logTerm', termValue(logTerm), 'lastTerm'),
        ...(context ? [field('', 'context', textValue(context), 'transfer')] : []),
      ];
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return [term, from(''), rejection('voteGranted')];
    case 'MsgSnap':
      return [term, from('leaderId'), ...snapshotFields(message, ordinalOf)];
    case 'MsgProp':
      return [from(''), field('', 'entries', proposalsValue(entries), 'proposals')];
    case 'MsgReadIndex':
      return [from(''), readId()];
    case 'MsgReadIndexResp':
      return [term, from(''), field('', 'index', numberValue(index), 'readIndex'), readId()];
    default:
      return [term, from('')];
  }
}

/** etcd answers a leader of an older term with a MsgAppResp that carries only the term, and so neither accepts nor rejects. */
export function isTermNotice({ type, reject, index }: Message): boolean {
  return type === 'MsgAppResp' && !reject && index === 0;
}

function snapshotFields({ snapshot }: Message, ordinalOf: OrdinalOf): readonly MessageField[] {
  if (snapshot === undefined) return [];
  const { voters, votersOutgoing, learners } = snapshot.confState;
  const members = (paperName: string, etcd: string, ids: readonly MemberId[]) =>
    ids.length === 0 ? [] : [field(paperName, `snapshot.${etcd}`, membersValue(...ids.map(ordinalOf).sort((a, b) => a - b)))];
  return [
    field('lastIncludedIndex', 'snapshot.index', numberValue(snapshot.index), 'snapshotIndex'),
    field('lastIncludedTerm', 'snapshot.term', termValue(snapshot.term), 'snapshotTerm'),
    ...members('', 'voters', voters),
    ...members('', 'votersOutgoing', votersOutgoing),
    ...members('', 'learners', learners),
  ];
}

const OPTIONAL_FIELDS = ['term', 'logTerm', 'index', 'entries', 'commit', 'snapshot', 'reject', 'rejectHint', 'context'];

/** The other fields of raftpb.Message that a message between members can have, which this one leaves at their zero values. */
export function unusedFields(fields: readonly MessageField[]): readonly string[] {
  return OPTIONAL_FIELDS.filter((name) => !fields.some(({ etcd }) => etcd.split('.')[0] === name));
}

function field(paperName: string, etcd: string, value: FieldValue, meaning?: FieldMeaning): MessageField {
  return { paperName, etcd, value, meaning };
}

function hexOf(bytes: Bytes): string {
  return [...bytes].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');
}
