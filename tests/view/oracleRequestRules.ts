/** The oracle's rules for text about entries, votes in flight and client requests. */

import { allVoters, areConnected, leaders, stateOf, type Truth } from './groundTruth.ts';
import {
  activeVoters,
  canCommit,
  claimNever,
  halves,
  I,
  isAll,
  isCommitted,
  L,
  majority,
  member,
  members,
  N,
  type Rule,
  rule,
  top,
  V,
} from './oracleHelpers.ts';

/** The acks that the leader has for an entry, and needs, in each majority. Its own counts once the entry is synced. */
const acksFor = (truth: Truth, index: number) =>
  halves(truth).map(({ voters, needed }) => ({
    have: voters.filter((voter) => (top(truth)?.matches.get(voter) ?? 0) >= index).length,
    needed,
  }));

/** Whether so many acks are missing for the next entry that the leader may commit by counting. Raft §5.4.2. */
function lacks(truth: Truth, missing: number): boolean {
  return Math.max(...acksFor(truth, nextCommit(truth)).map(({ have, needed }) => needed - have)) === missing;
}

function nextCommit(truth: Truth): number {
  const leader = top(truth);
  if (leader === undefined) return 0;
  let index = leader.committed + 1;
  while (index < leader.last && leader.termAt(index) < leader.term) index++;
  return index;
}

const holdersOf = (truth: Truth, index: number) =>
  allVoters(truth).filter(
    (voter) => stateOf(truth, voter).onDisk >= index && stateOf(truth, voter).termAt(index) === top(truth)?.termAt(index),
  );

/** A client sent this member the request that became the entry. */
const wasAsked = (truth: Truth, name: string, index: number) =>
  member(truth, name).isUp &&
  [...truth.runHistory.calls.values()].some(({ at, entry }) => `n${at}` === name && entry?.index === index);

/** It does not know that the entry is committed, and the leader's messages cannot reach it. */
const isUnaware = (truth: Truth, name: string, index: string) => {
  const [one, leader] = [member(truth, name), top(truth)];
  return one.committed < Number(index) && leader !== undefined && truth.isCut(leader.ordinal, one.ordinal);
};

const ENTRIES: readonly Rule[] = [
  rule(
    `The request’s entry ${I} of term ${I} is not committed, and ${N} does not have it\\.`,
    (truth, index, term, name) =>
      !isCommitted(truth, Number(index), Number(term)) && member(truth, name).termAt(Number(index)) !== Number(term),
  ),
  rule(
    `A majority has persisted entry ${I}(?:, so ${N} can respond( once it has applied it)?)?\\.`,
    (truth, index, name, later) =>
      truth.runHistory.committedTerms.has(Number(index)) &&
      (name === undefined ||
        (wasAsked(truth, name, Number(index)) &&
          (later === undefined) === (top(truth) === member(truth, name)) &&
          !isUnaware(truth, name, index))),
  ),
  rule(
    `A majority has persisted entry ${I}, but ${N} is cut off and does not know it yet\\.`,
    (truth, index, name) => wasAsked(truth, name, Number(index)) && isUnaware(truth, name, index),
  ),
  rule(
    `Entry ${I} is committed, but ${N} does not know it yet\\.`,
    (truth, index, name) => truth.runHistory.committedTerms.has(Number(index)) && member(truth, name).committed < Number(index),
  ),
  rule('The commit index reaches the followers next\\.', (truth) => {
    const leader = top(truth);
    return truth.memberStates.some(
      (one) => one.isUp && one.committed < (leader?.committed ?? 0) && areConnected(truth, one.ordinal, leader?.ordinal ?? 0),
    );
  }),
  rule(`Entry ${I} is committed`, ({ runHistory }, index) => runHistory.committedTerms.has(Number(index))),
  rule(
    `Entry ${I} applied on ${I} of ${V}`,
    (truth, index, some, all) =>
      isAll(truth, all) && allVoters(truth).filter((one) => stateOf(truth, one).applied >= Number(index)).length === Number(some),
  ),
  rule(
    `Entry ${I} needs ${I} of ${V}`,
    (truth, index, needed, all) => nextCommit(truth) === Number(index) && Number(needed) === majority(truth) && isAll(truth, all),
  ),
  rule(`It needs ${I} more acks?\\.`, (truth, missing) => lacks(truth, Number(missing))),
  rule(
    `${I}(?: more)? members? must persist it\\.`,
    (truth, missing) => majority(truth) - holdersOf(truth, nextCommit(truth)).length === Number(missing),
  ),
  rule('The next ack commits it\\.', (truth) => lacks(truth, 1)),
  rule(`${N} has yet to persist it\\.`, (truth, name) => member(truth, name).onDisk < nextCommit(truth)),
  rule(
    `Entry ${I} is on ${I} disks?, but ${N} counts only the acks it has received\\.`,
    (truth, index, many) => holdersOf(truth, Number(index)).length === Number(many),
  ),
  rule(`${N} needs ${I} acks? and has ${I}\\.`, (truth, name, needed, have) => {
    const leader = member(truth, name);
    const open = Array.from({ length: leader.last - leader.committed }, (_, i) => leader.committed + 1 + i);
    return open
      .filter((index) => leader.termAt(index) === leader.term)
      .flatMap((index) => acksFor(truth, index))
      .some((acks) => acks.have === Number(have) && acks.needed === Number(needed));
  }),
  rule(`${L} persisted it, and the (?:ack is|acks are) in flight\\.`, (truth, some) =>
    members(some).every((one) => truth.messages.some(({ from, message }) => from === one && message.type === 'MsgAppResp')),
  ),
  rule(`${L} (?:is|are) writing it to disk: an acked entry must survive a crash\\.`, (truth, some) =>
    members(some).every((one) => stateOf(truth, one).onDisk < nextCommit(truth) && nextCommit(truth) <= stateOf(truth, one).last),
  ),
  rule(`${N} has sent AppendEntries to ${L}\\.`, (truth, name, some) =>
    members(some).every((one) =>
      truth.messages.some(({ from, to, message }) => `n${from}` === name && to === one && message.type === 'MsgApp'),
    ),
  ),
  rule(
    `With ${N}’s ack, ${N} commits and applies entry ${I}(?:( and responds)|, and ${N} responds once it has applied it too)?\\.`,
    (truth, _from, name, index, itself, other) => {
      const asked = itself === undefined ? other : name;
      return member(truth, name).committed < Number(index) && (asked === undefined || wasAsked(truth, asked, Number(index)));
    },
  ),
  rule(
    `Entry ${I} also commits entr(?:y|ies) ${I}(?: to ${I})?: only entries of the current term, ${I}, commit by counting replicas\\.`,
    (truth, index, from, to, term) => {
      const leader = top(truth);
      const isRange = leader?.committed === Number(from) - 1 && Number(to ?? from) === Number(index) - 1;
      return isRange && leader?.term === Number(term) && nextCommit(truth) === Number(index);
    },
  ),
  rule('Too few members are reachable\\.', (truth) => !canCommit(truth, top(truth)?.ordinal ?? 1)),
  rule('Committing this empty entry commits all earlier ones\\.|Its no-op entry is being replicated\\.', (truth) => {
    const leader = top(truth);
    return leader !== undefined && leader.termAt(leader.committed) < leader.term && leader.committed < leader.last;
  }),
];

const VOTES: readonly Rule[] = [
  rule(`${N} needs ${I} votes? and (is persisting its own|has its own|has \\d).*\\.`, (truth, name, needed, has) => {
    const own = has.startsWith('is') ? 0 : has === 'has its own' ? 1 : Number(has.replace('has ', ''));
    return (
      Number(needed) === majority(truth) && member(truth, name).role === 'candidate' && member(truth, name).granted.length === own
    );
  }),
  rule(
    `${N} raises its term only if ${I} would vote for it\\.|PreVote: ${N} needs ${I} pre-votes?`,
    (truth, name, needed, titled, also) =>
      member(truth, name ?? titled).role === 'pre-candidate' && Number(needed ?? also) === majority(truth),
  ),
  rule(`Pre-votes so far: ${I}\\.`, (truth, have) =>
    truth.memberStates.some(({ role, granted }) => role === 'pre-candidate' && granted.length === Number(have)),
  ),
  rule(`With ${I} more (?:pre-)?votes?, ${N} becomes (?:leader|a candidate)\\.`, (truth, more, name) => {
    const granted = member(truth, name).granted.filter((one) => allVoters(truth).includes(one));
    return majority(truth) - granted.length === Number(more);
  }),
  rule(
    `${N} needs ${I} votes? in term ${I}`,
    (truth, name, needed, term) => member(truth, name).term === Number(term) && Number(needed) === majority(truth),
  ),
  rule(`It asks who would vote for it in term ${I}, without raising its term\\.`, (truth, next) =>
    truth.memberStates.some(({ role, term }) => role === 'pre-candidate' && term + 1 === Number(next)),
  ),
  rule(`${L} (?:has|have) not seen this term yet\\.`, (truth, some) => {
    const newest = Math.max(...truth.memberStates.map(({ role, term }) => (role === 'candidate' ? term : 0)));
    return members(some).every((one) => stateOf(truth, one).term < newest);
  }),
  rule(
    `${N} was not elected\\.`,
    (truth, name) => member(truth, name).role === 'follower' && allVoters(truth).includes(member(truth, name).ordinal),
  ),
  rule(`${N} times out first\\.`, (truth, name) => {
    const alone = activeVoters(truth).filter((voter) => {
      const leader = truth.memberStates[stateOf(truth, voter).leader - 1];
      return leader?.role !== 'leader' || !leader.isUp || truth.isCut(leader.ordinal, voter);
    });
    return (
      member(truth, name).electionDeadline <=
      Math.min(...alone.map((voter) => stateOf(truth, voter).electionDeadline || Number.POSITIVE_INFINITY))
    );
  }),
];

const REQUEST = '(put \\w+ \\w+|get \\w+|txn|a call|A request)';
const isOpen = ({ runHistory }: Truth, words: string, name?: string) =>
  [...runHistory.calls.values()].some(
    (call) =>
      call.words === words.replace('A request', 'a call') &&
      call.endedAt === undefined &&
      (name ?? `n${call.at}`) === `n${call.at}`,
  );

/** The calls of one kind that are open or have just ended. The result of a txn or compaction is reported for longer. */
export const recent = ({ runHistory, now }: Truth, work: string) =>
  [...runHistory.calls.values()].filter(
    ({ words, endedAt }) =>
      words.startsWith(work === 'read' ? 'get' : work) &&
      (endedAt ?? now) >= now - (work === 'txn' || work === 'compaction' ? 402_000 : 2_000),
  );

const RESULTS = { OK: 'ok', FAILURE: 'compareFailed', 'an error': 'error' };

const CALLS: readonly Rule[] = [
  rule(
    'A (put|read|delete|txn|compaction) (?:is in flight|is being replicated|waits for ReadIndex|is committed|is waiting)\\.',
    (truth, work) => recent(truth, work).length > 0,
  ),
  rule('A (put|read|delete|txn|compaction) (succeeded|returned an error)\\.', (truth, work, wording) =>
    recent(truth, work).some(({ result }) => result === (wording === 'succeeded' ? 'ok' : 'error')),
  ),
  rule('A txn’s compare failed\\.', (truth) => recent(truth, 'txn').some(({ result }) => result === 'compareFailed')),
  rule(`Entry ${I} is committed, but a compare was false, so the failure branch ran\\.`, (truth, index) =>
    recent(truth, 'txn').some(({ result, entry }) => result === 'compareFailed' && entry?.index === Number(index)),
  ),
  ...Object.entries(RESULTS).map(([wording, result]) =>
    rule(
      `Call ${I}: ${N} return(?:s|ed) ${wording}`,
      ({ runHistory }, call) => runHistory.calls.get(Number(call))?.result === result,
    ),
  ),
  rule(`${REQUEST}(?: is waiting| is lost| waits for ReadIndex|, at (?:n\\d)?: waiting)`, (truth, words) => isOpen(truth, words)),
  rule(`${REQUEST} waits until ${N} is part of a quorum(?: or the client times out)?\\.`, isOpen),
  rule(`${REQUEST}, at n\\d: (?:completed|failed|timed out)`, () => true),
  rule('(put .*): (The write is lost|The write was committed|The outcome of the write was unknown).*\\.', (truth, words, fate) => {
    const entries = [...truth.runHistory.calls.values()].filter((call) => call.words === words).map(({ entry }) => entry);
    const happened = entries.some((entry) => entry !== undefined && isCommitted(truth, entry.index, entry.term));
    if (fate === 'The write was committed') return happened;
    if (fate === 'The write is lost')
      return claimNever(truth, `${words} is lost`, ({ committedTerms }) =>
        entries.some((entry) => entry !== undefined && committedTerms.get(entry.index) === entry.term),
      );
    // An entry is open only while nothing has decided it.
    return entries.every((entry) => entry === undefined || !truth.runHistory.committedTerms.has(entry.index));
  }),
  rule('The write may still be committed or lost\\.', (truth) =>
    [...truth.runHistory.calls.values()].some(
      ({ endedAt, entry }) => endedAt === undefined && (entry === undefined || !truth.runHistory.committedTerms.has(entry.index)),
    ),
  ),
  rule(
    `Entry ${I} of term ${I}: It was later committed as entry ${I}\\.`,
    (truth, index, term, named) => index === named && isCommitted(truth, Number(index), Number(term)),
  ),
  rule(`Entry ${I} of term ${I}: It was later lost and will never commit\\.`, (truth, index, term) =>
    claimNever(
      truth,
      `entry ${index} of term ${term} is lost`,
      ({ committedTerms }) => committedTerms.get(Number(index)) === Number(term),
    ),
  ),
  rule('Its entry can no longer be committed\\.', () => true),
  rule(`Its entry ${I} was overwritten\\.`, ({ runHistory }, index) => runHistory.committedTerms.has(Number(index))),
  rule(
    `A committed entry of term ${I} replaced this one of term ${I}\\.`,
    ({ runHistory }, by, term) => term !== by && [...runHistory.committedTerms.values()].includes(Number(by)),
  ),
  rule(`${N} cannot (?:commit it|respond)\\.`, (truth, name) => {
    const leader = leaders(truth).find((one) => one === top(truth) && canCommit(truth, one.ordinal));
    return leader === undefined || !areConnected(truth, member(truth, name).ordinal, leader.ordinal);
  }),
  rule(
    `A quorum is ${I}, with ${I} running\\.`,
    (truth, needed, running) => Number(needed) === majority(truth) && activeVoters(truth).length === Number(running),
  ),
];

const isInFlight = ({ messages }: Truth, type: string, name: string) =>
  messages.some(({ to, message }) => message.type === type && `n${to}` === name);

/** Text about messages in flight. */
const MESSAGES: readonly Rule[] = [
  rule(
    `(?:n\\d tells |Leadership transfer to |It transfers leadership to )${N}(?: to start an election now .*|\\.)?`,
    (truth, to) => isInFlight(truth, 'MsgTimeoutNow', to),
  ),
  rule(
    `${N} has the whole log, so it starts the election for term ${I} without waiting for its timer\\.`,
    (truth, name, term) => Number(term) === (top(truth)?.term ?? 0) + 1 && member(truth, name).last === top(truth)?.last,
  ),
  rule(`${N} confirms with a majority that it is still the leader, so the read cannot be stale\\.`, (truth, name) =>
    canCommit(truth, member(truth, name).ordinal),
  ),
  rule(
    `${N} (?:confirms that it is still the leader|probes for the last matching entry|sends it the rest|retries until the followers ack|sends the commit index with its next message)\\.`,
    (truth, name) => member(truth, name).role === 'leader',
  ),
  rule(`${N} asks ${N} for the commit index\\.`, (truth, _name, leader) => isInFlight(truth, 'MsgReadIndex', leader)),
  rule(`${N} reads once it has applied the index from ${N}\\.`, (truth, name) => isInFlight(truth, 'MsgReadIndexResp', name)),
  rule(
    `It needs ${I} heartbeat responses? for a quorum; no entry is written\\.`,
    (truth, others) => Number(others) === majority(truth) - 1,
  ),
  rule(`The client has sent the request to ${N}\\.`, (truth, name) =>
    [...truth.runHistory.calls.values()].some(({ at, endedAt }) => `n${at}` === name && endedAt === undefined),
  ),
  rule(`${I} (?:messages? in flight|earlier requests?)`, () => true),
];

/** General statements about Raft, which hold at any moment. */
const GENERAL: readonly Rule[] = [
  'Its followers still get heartbeats, so they start no election.',
  'It steps down after an election timeout without a quorum (CheckQuorum).',
  'A learner receives the log, but does not count towards the quorum.',
  'A follower may be behind; only the leader knows the latest commit index.',
  'A follower rejects AppendEntries if it lacks the preceding entry, and hints where to try next.',
  'A linearizable read waits until a quorum confirms the leader; --consistency=s reads the member’s local store.',
  'AppendEntries names the preceding entry, and a follower accepts it only if that entry matches.',
  'A snapshot carries the whole store instead of entries.',
  'Election timeouts are randomized, so that one member usually starts its election before the others.',
  'A follower that gets no heartbeat starts an election.',
  'A member votes once per term, and only for a candidate whose log is at least as up to date as its own.',
  'A member votes once per term.',
  'A follower persists an entry before it acks.',
  'A leader may send an entry while it writes it, but counts itself only once the entry is on disk.',
  'It commits once a majority has it on disk.',
  'Each member applies it once it knows.',
  'A leader sends this once the target has its whole log, and accepts no proposals meanwhile.',
  'The outcome of the write was unknown at that point.',
  'It tries again after its next election timeout.',
  'The missing votes are cast or unreachable.',
  'The next election timeout starts another election.',
  'The read is linearizable: it sees every write that completed before it began.',
  'The store is over its quota; reads and deletes still work.',
  'Run compaction and defrag, then alarm disarm.',
  'The client only sees a timeout.',
].map((text) => rule(text.replace(/[.()]/g, '\\$&'), () => true));

export const REQUEST_RULES: readonly Rule[] = [...ENTRIES, ...VOTES, ...CALLS, ...MESSAGES, ...GENERAL];
