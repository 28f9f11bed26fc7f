/** The sentences of an invariant violation, for the page and the command line: what happened, its two facts, and why it is bad. */
import { type Bytes, utf8Decode } from '../../base/index.ts';
import type { CheckedInvariant, EntrySummary, Fact, FactOf, Invariant, ResponseDetail, StoreSummary } from '../../view/index.ts';
import { list } from './lists.ts';

export interface FactWording {
  name(member: number): string;
  clock(time: number): string;
  /** A key or value as short, printable text. */
  text(bytes: string): string;
  /** Whether the entry only fills an index of a given log. Its command is not quoted. */
  isInvented(entry: EntrySummary): boolean;
}

export type FactSentences = { readonly [Type in Fact['type']]: (fact: FactOf<Type>, wording: FactWording) => string };

const rules: Readonly<Record<CheckedInvariant, string>> = {
  electionSafety: 'Two leaders in one term',
  oneVote: 'Two votes in one term',
  leaderAppendOnly: 'A leader deleted entries from its log',
  logMatching: 'Two logs agree on an index and term, but not on the entries',
  leaderCompleteness: 'A leader lacks a committed entry',
  stateMachineSafety: 'Two different entries at one index',
  quorumCommit: 'An entry was committed without a majority',
  committedStays: 'A committed entry was deleted',
  durability: 'A restart lost entries that were reported as on disk',
  lostWrite: 'An acknowledged write is lost',
  replicaAgreement: 'Different stores at the same applied index',
  applyCommitted: 'An entry was applied before its commit, or out of order',
  linearizability: 'No order of the operations explains the responses',
  revisionOrder: 'Revisions contradict the order of the writes',
  readsByRevision: 'A read does not match its revision',
  monotonicReads: 'A member’s reads went back in time',
  watchOrdered: 'A watch delivered events out of order',
  watchUnique: 'A watch delivered an event twice',
  watchReliable: 'A watch’s events differ from the store’s changes',
  watchAtomic: 'A watch delivered only part of a revision',
  watchResumable: 'A watch did not resume where it had stopped',
  watchProgress: 'A progress notification overtook an event',
  leaseNeverEarly: 'A lease expired early',
  leaseAllOrNothing: 'A lease and its keys did not end together',
  threw: 'A member threw an error',
  readBack: 'An acknowledged write cannot be read back',
  agreement: 'The members differ after healing',
  recovery: 'A healed cluster does not respond',
};

const consequences: Readonly<Record<Invariant, string>> = {
  electionSafety:
    'Index and term identify an entry only because a term has one leader. Two leaders can write different entries with the same index and term, and no later check tells them apart.',
  leaderAppendOnly: 'The leader’s log is the one that all others copy. If it drops an entry, the followers drop it too.',
  logMatching:
    'AppendEntries compares only one index and term, and takes everything before them as equal. Now that check passes although the logs differ, so they are never repaired.',
  leaderCompleteness:
    'A leader makes every log like its own. It will overwrite the committed entry, which members may have applied and a client may have been told is safe.',
  stateMachineSafety:
    'The members now execute different commands, so their data differs. What a client reads depends on the member that it asks.',
  durability: 'A client that got OK does not retry, and acts as if its write were there. If the write is lost, nobody is told.',
  replicaAgreement:
    'Raft never compares stores, so it cannot repair this. What a client reads now depends on the member that it asks.',
  linearizability:
    'Clients can no longer treat the cluster as one store. One may act on a value that another has already replaced, for example by taking a lock that is held.',
  watches: 'A client that builds a cache from the events now has a wrong copy of the store, and cannot tell.',
  leases:
    'A client that renewed its lease in time believes that it still holds its lock or registration, while another can take it.',
};

/** For the rules whose violation has done no damage yet. */
const risks = {
  oneVote: 'Any two majorities share a voter. If that voter votes twice, both candidates can win the same term.',
  quorumCommit: 'A majority without this entry can elect a leader that overwrites it, although it counts as committed.',
  durability: 'The leader counted this copy towards a majority. An entry may now be committed, but on too few disks to survive.',
} satisfies Partial<Record<CheckedInvariant, string>>;

/** An entry's command, as a noun phrase; undefined if only its index and term are known. */
function content(summary: EntrySummary, { text, isInvented }: FactWording): string | undefined {
  if (isInvented(summary)) return undefined;
  const { kind, key, value } = summary;
  if (kind === 'put') return `“put ${text(key)} ${text(value)}”`;
  if (kind === 'delete') return `“del ${text(key)}”`;
  if (kind === 'other') return key === '' ? undefined : `a request (${key})`;
  return { noop: 'a no-op', txn: 'a txn', lease: 'a lease request', conf: 'a membership change', compact: 'a compaction' }[kind];
}

function entry(summary: EntrySummary, wording: FactWording): string {
  return `${content(summary, wording) ?? 'an entry'} of term ${summary.term}`;
}

function store({ revision, changes, compactRevision, leaseCount }: StoreSummary, { text }: FactWording): string {
  return list([
    `is at revision ${revision}`,
    ...(changes.length === 0 ? ['has changed no key'] : []),
    ...changes.map(({ key, value }) => (value === undefined ? `has deleted ${text(key)}` : `has ${text(key)} = ${text(value)}`)),
    ...(compactRevision === undefined ? [] : [`is compacted at ${compactRevision}`]),
    ...(leaseCount === undefined ? [] : [`has ${leaseCount} ${leaseCount === 1 ? 'lease' : 'leases'}`]),
  ]);
}

function detail({ field, key, value }: ResponseDetail, wording: FactWording): string {
  const text = (bytes: Bytes | undefined) => wording.text(bytes === undefined ? '' : utf8Decode(bytes));
  if (field === 'error') return value === undefined ? 'no error' : `the error “${value}”`;
  if (key === '') return `${field} = ${text(value)}`;
  if (value === undefined) return `no value for ${text(key)}`;
  return field === 'value' ? `${text(key)} = ${text(value)}` : `${field} ${text(value)} for ${text(key)}`;
}

function request(text: string): string {
  return text === '' ? 'A request' : `“${text}”`;
}

const facts: FactSentences = {
  elected: ({ member, term }, { name }) => `${name(member)} became leader of term ${term}.`,
  voted: ({ member, term, candidate }, { name }) =>
    `${name(member)} voted for ${candidate === member ? 'itself' : name(candidate)} in term ${term}.`,
  logged: (fact, wording) => {
    const before = fact.previous === undefined ? '' : `, after ${entry(fact.previous, wording)}`;
    return `${wording.name(fact.member)} has ${entry(fact.entry, wording)} at index ${fact.entry.index}${before}.`;
  },
  truncated: ({ member, index }, { name }) => `${name(member)} deleted its entries from index ${index} on.`,
  committed: (fact, wording) =>
    `${wording.name(fact.member)} committed ${entry(fact.entry, wording)} at index ${fact.entry.index}.`,
  commitIndex: ({ member, index }, { name }) => `${name(member)}’s commit index was ${index}.`,
  applied: (fact, wording) => `${wording.name(fact.member)} applied ${entry(fact.entry, wording)} at index ${fact.entry.index}.`,
  leaderLacks: ({ member, term, index, found }, wording) => {
    const replacement = found === undefined ? '' : ` In its place is ${entry(found, wording)}.`;
    return `${wording.name(member)} became leader of term ${term} without the committed entry ${index}.${replacement}`;
  },
  copies: ({ index, holders, voters }, { name }) =>
    holders.length === 0
      ? `None of the ${voters} voters had entry ${index} on disk.`
      : `Only ${holders.length} of ${voters} voters had entry ${index} on disk: ${list(holders.map(name))}.`,
  synced: ({ member, index }, { name }) => `${name(member)} reported its log as on disk up to index ${index}.`,
  restartedWithout: ({ member, index }, { name }) => `${name(member)} restarted without entry ${index}.`,
  acknowledged: (fact, wording) =>
    `A client got OK for ${content(fact.entry, wording) ?? 'a write'}, which is the entry of term ${fact.entry.term} at index ${fact.entry.index}.`,
  store: (fact, wording) => `After applying index ${fact.index}, ${wording.name(fact.member)} ${store(fact.store, wording)}.`,
  response: (fact, wording) => {
    const from = fact.member === 0 ? '' : ` by ${wording.name(fact.member)}`;
    const result = fact.detail === undefined ? 'OK' : detail(fact.detail, wording);
    const revision = fact.revision === 0 ? '' : ` at revision ${fact.revision}`;
    return `${request(fact.text)}, sent at ${wording.clock(fact.called)}, was answered${from}: ${result}${revision}.`;
  },
  storeState: (fact, wording) =>
    `Entry ${fact.index}${fact.text === '' ? '' : `, ${request(fact.text)},`} left the store at revision ${fact.revision}${fact.detail === undefined ? '' : `, with ${detail(fact.detail, wording)}`}.`,
  watchMessage: (fact, wording) => {
    const event = fact.detail === undefined ? 'an event' : detail(fact.detail, wording);
    const verb = {
      event: `delivered ${event} at`,
      progress: 'reported progress up to',
      compacted: 'was canceled by a compaction at',
    };
    return `${fact.text === '' ? 'A watch' : request(fact.text)} ${verb[fact.message]} revision ${fact.revision}.`;
  },
  leaseRenewed: ({ lease, ttl, called }, { clock }) =>
    `Lease ${lease} was granted or renewed for ${ttl} s, so it is valid until at least ${clock(called + ttl * 1_000_000)}.`,
  leaseExpired: ({ lease, index, proposedAt }, { clock }) =>
    `Entry ${index}, appended at ${clock(proposedAt)}, revoked lease ${lease} as expired.`,
};

/** Plainer titles for two common ways to break linearizability. */
const cases = { stale: 'A later request saw older data', sameRevision: 'Two writes got the same revision' };

export const violations = { rules, cases, consequences, risks, facts, entry };
