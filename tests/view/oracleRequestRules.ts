/** The oracle's rules for text about entries, votes in flight and client requests. */

import { allVoters, type Being, being, isMajority, leaders, meet, type Truth } from './groundTruth.ts';
import { C, canCommit, count, deny, I, L, majority, member, members, N, type Rule, ranked, rule, top } from './oracleHelpers.ts';

const isCommitted = ({ life }: Truth, index: number, term: number) => life.decided.get(index) === term;

/** Voters that the leader counts for an entry: those whose match index covers it, and itself once synced. */
const counted = ({ matches }: Being, truth: Truth, index: number) =>
  allVoters(truth).filter((voter) => (matches.get(voter) ?? 0) >= index).length;

/** Whether so many disks are missing for the next entry that its leader may commit by counting. Raft §5.4.2. */
function lacks(truth: Truth, missing: number): boolean {
  const leader = top(truth);
  if (leader === undefined || truth.outgoing.length > 0) return true; // the text does not say which of two majorities lacks more
  return majority(truth) - counted(leader, truth, nextCommit(truth)) === missing;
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
    (voter) => being(truth, voter).onDisk >= index && being(truth, voter).termAt(index) === top(truth)?.termAt(index),
  );

/** A client sent this member the request that became the entry. */
const wasAsked = (truth: Truth, name: string, index: number) =>
  member(truth, name).isUp && [...truth.life.calls.values()].some(({ at, entry }) => `n${at}` === name && entry?.index === index);

/** It does not know that the entry is committed, and the leader's messages cannot reach it. */
const isUnaware = (truth: Truth, name: string, index: string) => {
  const [one, leader] = [member(truth, name), top(truth)];
  return one.committed < Number(index) && leader !== undefined && truth.isCut(leader.ordinal, one.ordinal);
};

const ENTRIES: readonly Rule[] = [
  rule(`It replaces entry ${I} on ${L}\\.`, (truth, index, some) =>
    members(some).some((one) => {
      const [own, newest] = [being(truth, one).termAt(Number(index)), top(truth)?.termAt(Number(index)) ?? 0];
      return own !== 0 && own !== newest;
    }),
  ),
  rule(
    `Entry ${I} of term ${I} was never committed, so the log of ${N} wins\\.`,
    (truth, index, term) => !isCommitted(truth, Number(index), Number(term)),
  ),
  rule(
    `Entry ${I} is on ${C} disks or more(?:, so ${N} may answer( once it has applied it)?)?\\.`,
    (truth, index, _needed, name, later) =>
      truth.life.decided.has(Number(index)) &&
      (name === undefined ||
        (wasAsked(truth, name, Number(index)) &&
          (later === undefined) === (top(truth) === member(truth, name)) &&
          !isUnaware(truth, name, index))),
  ),
  rule(
    `Entry ${I} is on ${C} disks or more, but ${N} is cut off and cannot know it yet\\.`,
    (truth, index, _needed, name) => wasAsked(truth, name, Number(index)) && isUnaware(truth, name, index),
  ),
  rule(
    `Entry ${I} is committed, but ${N} does not know it yet\\.`,
    (truth, index, name) => truth.life.decided.has(Number(index)) && member(truth, name).committed < Number(index),
  ),
  rule(
    `${N} has ${I} of ${I} entries\\.`,
    (truth, name, has, all) => member(truth, name).last === Number(has) && top(truth)?.last === Number(all),
  ),
  rule('The others hear of it next\\.', (truth) => {
    const leader = top(truth);
    return truth.beings.some(
      (one) => one.isUp && one.committed < (leader?.committed ?? 0) && meet(truth, one.ordinal, leader?.ordinal ?? 0),
    );
  }),
  rule(`${I} is committed`, ({ life }, index) => life.decided.has(Number(index))),
  rule(`All agree up to ${I}`, (truth, index) => allVoters(truth).every((one) => being(truth, one).committed >= Number(index))),
  rule(`${C} of ${C} agree`, (truth, some, all) => {
    const newest = top(truth)?.committed ?? 0;
    return (
      allVoters(truth).length === count(all) &&
      allVoters(truth).filter((one) => being(truth, one).committed >= newest).length === count(some)
    );
  }),
  rule(
    `Next commit: ${I}`,
    (truth, index) => (top(truth)?.committed ?? 0) < Number(index) && Number(index) <= (top(truth)?.last ?? 0),
  ),
  rule(`${C}(?: more)? acks? decides?\\.`, (truth, missing) => lacks(truth, count(missing))),
  rule(`${C}(?: more)? disks? must have it\\.`, (truth, missing) => {
    if (truth.outgoing.length > 0) return true; // the text does not say which of two majorities lacks more
    return majority(truth) - holdersOf(truth, nextCommit(truth)).length === count(missing);
  }),
  rule('The next ack decides\\.', (truth) => lacks(truth, 1)),
  rule(`${N}’s own disk decides\\.`, (truth, name) => lacks(truth, 1) && member(truth, name).onDisk < member(truth, name).last),
  rule(
    `(All )?${C} have ${I} on disk, but ${N} counts only acks that have landed\\.`,
    (truth, all, many, index) =>
      truth.outgoing.length > 0 ||
      (holdersOf(truth, Number(index)).length === count(many) && (all === undefined || count(many) === allVoters(truth).length)),
  ),
  rule(`${N} has counted ${C} of the ${C} disks it needs\\.`, (truth, name, have, needed) => {
    const leader = member(truth, name);
    const open = Array.from({ length: leader.last - leader.committed }, (_, i) => leader.committed + 1 + i);
    return count(needed) === majority(truth) && open.some((index) => counted(leader, truth, index) === count(have));
  }),
  rule(
    `With the \\w+, losing any ${C} cannot undo it\\.`,
    (truth, spare) => count(spare) === allVoters(truth).length - majority(truth),
  ),
  rule(`${L} (?:has|have) it on disk and said so: the acks? (?:is|are) on (?:its|their) way\\.`, (truth, some) =>
    members(some).every((one) => being(truth, one).onDisk > (top(truth)?.committed ?? 0)),
  ),
  rule(`${L} writes? it first: a yes must be true after a crash, too\\.`, (truth, some) =>
    members(some).every((one) => being(truth, one).isUp),
  ),
  rule(`${N} has sent it to ${L}\\.`, (truth, name, some) =>
    members(some).every((one) => meet(truth, member(truth, name).ordinal, one)),
  ),
  rule(
    `With ${N}’s, ${I} is committed; ${N} applies it(?:( and answers)|, and ${N} answers once it has applied it, too)?\\.`,
    (truth, _from, index, name, itself, other) => {
      const asked = itself === undefined ? other : name;
      return member(truth, name).committed < Number(index) && (asked === undefined || wasAsked(truth, asked, Number(index)));
    },
  ),
  rule(
    `Entr(?:y|ies) ${I}(?: to ${I})? of (?:an )?earlier terms? cannot commit by counting; with term ${I}’s own entry (?:it does|they do)\\.`,
    (truth, from, to, term) => {
      const leader = top(truth);
      const until = Number(to ?? from);
      return leader?.term === Number(term) && leader.committed + 1 === Number(from) && leader.termAt(until) < leader.term;
    },
  ),
  rule('Too few members can be reached\\.', (truth) => !canCommit(truth, top(truth)?.ordinal ?? 1)),
  rule('A new leader’s first entry is empty and commits all before it\\.', (truth) => {
    const leader = top(truth);
    return leader !== undefined && leader.termAt(leader.committed) < leader.term;
  }),
  rule('Its first entry is being copied\\.', (truth) => (top(truth)?.committed ?? 0) < (top(truth)?.last ?? 0)),
  rule(`${N}(?:, a learner,)? is catching up\\.|${N} catches up`, (truth, late, also) =>
    meet(truth, member(truth, late ?? also ?? '').ordinal, top(truth)?.ordinal ?? 0),
  ),
];

const VOTES: readonly Rule[] = [
  rule(`${N} needs ${C} votes: (its own is being written|it has (?:its own|\\w+)).*\\.`, (truth, name, needed, has) => {
    const own = has.startsWith('its own') ? 0 : has === 'it has its own' ? 1 : count(has.replace('it has ', ''));
    return (
      count(needed) === majority(truth) && member(truth, name).role === 'candidate' && member(truth, name).granted.length === own
    );
  }),
  rule(
    `A rehearsal first: ${N} raises its term only if ${C} would vote for it\\.`,
    (truth, name, needed) => member(truth, name).role === 'pre-candidate' && count(needed) === majority(truth),
  ),
  rule(`So far: ${C}\\.`, (truth, have) =>
    truth.beings.some(({ role, granted }) => role === 'pre-candidate' && granted.length === count(have)),
  ),
  rule(`${C} more (?:votes?|yes|yeses) and ${N} (?:leads|campaigns)\\.`, (truth, more, name) => {
    const granted = member(truth, name).granted.filter((one) => allVoters(truth).includes(one));
    return truth.outgoing.length > 0 || majority(truth) - granted.length === count(more);
  }),
  rule(`Term ${I}: ${N}`, (truth, term, name) => member(truth, name).term === Number(term)),
  rule(`${N} asks first`, (truth, name) => member(truth, name).role === 'pre-candidate'),
  rule(`${L} (?:has|have) not heard of the term yet\\.`, (truth, some) => {
    const newest = Math.max(...truth.beings.map(({ role, term }) => (role === 'candidate' ? term : 0)));
    return members(some).every((one) => being(truth, one).term < newest);
  }),
  rule(
    `${N} asked for votes in vain\\.`,
    (truth, name) => member(truth, name).role === 'follower' && allVoters(truth).includes(member(truth, name).ordinal),
  ),
  rule(
    `(?:Next, )?${N}’s timer (?:is the next to run out|runs out first|runs out(?: next)?, and it asks the others)\\.`,
    (truth, name) => {
      const alone = ranked(truth).filter((voter) => {
        const leader = truth.beings[being(truth, voter).leader - 1];
        return leader?.role !== 'leader' || !leader.isUp || truth.isCut(leader.ordinal, voter);
      });
      return (
        member(truth, name).patience <= Math.min(...alone.map((voter) => being(truth, voter).patience || Number.POSITIVE_INFINITY))
      );
    },
  ),
];

/** Text about a log conflict. */
const CLAIMS: readonly Rule[] = [
  rule(`At ${I}: .*, term ${I}: committed\\.(?: .*)?`, (truth, index, term) => isCommitted(truth, Number(index), Number(term))),
  rule(`At ${I}: .*, term ${I}: (in memory|on (\\w+) disks?)\\. (.*)`, (truth, at, of, _where, disks, fate) => {
    const [index, term] = [Number(at), Number(of)];
    const holders = allVoters(truth).filter((one) => being(truth, one).onDisk >= index && being(truth, one).termAt(index) === term);
    return holders.length === (disks === undefined ? 0 : count(disks)) && isFate(truth, index, term, fate);
  }),
];

function isFate(truth: Truth, index: number, term: number, fate: string): boolean {
  const decided = truth.life.decided.get(index);
  if (/too few members|as soon as the committed entry reaches|^It goes when/.test(fate))
    return decided !== undefined && decided !== term;
  if (decided !== undefined) return false;
  const leader = top(truth);
  const isLed = leader !== undefined && canCommit(truth, leader.ordinal);
  const named = members(fate)[0];
  const isOnMajority = isMajority(
    truth,
    allVoters(truth).filter((one) => being(truth, one).onDisk >= index && being(truth, one).termAt(index) === term),
  );
  if (/^A majority has it on disk/.test(fate)) {
    const isReplaced = ({ decided }: Truth['life']) => decided.has(index) && decided.get(index) !== term;
    return isOnMajority && deny(truth, `another than term ${term} wins index ${index}`, isReplaced);
  }
  if (/leads and has it/.test(fate))
    return isLed && leader.ordinal === named && leader.termAt(index) === term && !(isOnMajority && leader.term === term);
  if (/leads and has another/.test(fate)) return isLed && leader.ordinal === named && leader.termAt(index) !== term;
  return /may still win|cannot be elected/.test(fate) && !isLed;
}

const CALLS: readonly Rule[] = [
  rule(
    'A (put|read|delete) (?:is on its way|is being copied|is being checked|is committed|is answered|waits)\\.',
    ({ life }, work) => {
      const calls = [...life.calls.values()].filter(({ words }) => words.startsWith(work === 'read' ? 'get' : work));
      const newest = Math.max(...[...life.calls.values()].map(({ endedAt }) => endedAt ?? 0));
      return calls.some(({ endedAt }) => endedAt === undefined || endedAt >= newest - 500_000);
    },
  ),
  rule('(put \\w+ \\w+|get \\w+|a call|A call)(?: waits|, at (?:n\\d)?: waiting)', ({ life }, words) =>
    [...life.calls.values()].some((call) => call.words === words.replace('A', 'a') && call.endedAt === undefined),
  ),
  rule(
    `(put \\w+ \\w+|get \\w+|A call) was sent to ${N}, and waits until ${N} is part of a quorum(?: or its time is up)?\\.`,
    ({ life }, words, name, same) =>
      [...life.calls.values()].some(
        (call) => name === same && `n${call.at}` === name && call.words === words.replace('A', 'a') && call.endedAt === undefined,
      ),
  ),
  rule('(?:put \\w+ \\w+|get \\w+|a call), at n\\d: (?:answered|got an error|timed out)', () => true),
  rule('(put .*): (The write is lost for good|The write is committed|Whether the write survives).*\\.', (truth, words, fate) => {
    const entries = [...truth.life.calls.values()].filter((call) => call.words === words).map(({ entry }) => entry);
    const happened = entries.some((entry) => entry !== undefined && isCommitted(truth, entry.index, entry.term));
    if (fate?.startsWith('The write is committed')) return happened;
    if (fate?.startsWith('The write is lost'))
      return deny(truth, `${words} is lost`, ({ decided }) =>
        entries.some((entry) => entry !== undefined && decided.get(entry.index) === entry.term),
      );
    // An entry is open only while nothing has decided it.
    return entries.every((entry) => entry === undefined || !truth.life.decided.has(entry.index));
  }),
  rule('The write may still be lost or survive\\.', (truth) =>
    [...truth.life.calls.values()].some(
      ({ endedAt, entry }) => endedAt === undefined && (entry === undefined || !truth.life.decided.has(entry.index)),
    ),
  ),
  rule(
    `Entry ${I} of term ${I}: Since then it was committed: entry ${I}\\.`,
    (truth, index, term, named) => index === named && isCommitted(truth, Number(index), Number(term)),
  ),
  rule(`Entry ${I} of term ${I}: Since then it was lost for good\\.`, (truth, index, term) =>
    deny(truth, `entry ${index} of term ${term} is lost`, ({ decided }) => decided.get(Number(index)) === Number(term)),
  ),
  rule('Its entry can commit no more\\.', () => true),
  rule(`Its entry ${I} is gone for good\\.`, ({ life }, index) => life.decided.has(Number(index))),
  rule(
    `Written in term ${I}, replaced by the committed entry of term ${I}\\.`,
    ({ life }, term, by) => term !== by && [...life.decided.values()].includes(Number(by)),
  ),
  rule(`${N} cannot (?:commit it|answer)\\.|${N} cannot commit`, (truth, name, stale) => {
    const { ordinal } = member(truth, name ?? stale ?? '');
    const leader = leaders(truth).find((one) => one === top(truth) && canCommit(truth, one.ordinal));
    return leader === undefined || !meet(truth, ordinal, leader.ordinal);
  }),
  rule(
    `${C} must run and ${C} (?:does|do)\\.`,
    (truth, needed, running) => count(needed) === majority(truth) && ranked(truth).length === count(running),
  ),
];

/** Text about messages in flight: both ends are connected, or were when it was sent. */
const ERRANDS: readonly Rule[] = [
  rule(
    `${N} tells ${N} to campaign now\\.`,
    (truth, from, to) => member(truth, from).term > 0 && from !== to && allVoters(truth).includes(member(truth, to).ordinal),
  ),
  rule(`${N} is to take over|It hands over to ${N}\\.`, (truth, name, other) =>
    allVoters(truth).includes(member(truth, name ?? other ?? '').ordinal),
  ),
  rule(
    `${N} has the whole log, so it may campaign at once, without waiting for its timer: the next term is ${I}\\.`,
    (truth, _name, term) => Number(term) === (top(truth)?.term ?? 0) + 1,
  ),
  rule(`${N} asks a majority whether it still leads, so that the answer is not old\\.`, (truth, name) =>
    canCommit(truth, member(truth, name).ordinal),
  ),
  rule(
    `${N} makes sure that it still leads\\.|${N} (?:looks for the last entry that both have|sends it the rest|sends it again with its next message)\\.`,
    (truth, one, other) => member(truth, one ?? other ?? '').role === 'leader',
  ),
  rule(
    `${N} sends ${I}(?: to ${I})?\\.`,
    (truth, name, from, to) =>
      member(truth, name).role === 'leader' &&
      Number(to ?? 0) <= member(truth, name).last &&
      truth.beings.some(({ last }) => last === Number(from) - 1),
  ),
  rule(
    `${N} (?:tells them with its next message; each applies it when it hears so)\\.`,
    (truth, name) => member(truth, name).role === 'leader',
  ),
  rule(
    `${N} asks ${N} how far it must be\\.|${N} reads once it has applied what ${N} names\\.`,
    (truth, _a, asked, _b, named) => member(truth, asked ?? named ?? '').role === 'leader',
  ),
  rule(
    `Its heartbeats carry the question: with ${C} yes(?:es)? a quorum has confirmed it, and the answer cannot be old\\.`,
    (truth, others) => count(others) === majority(truth) - 1,
  ),
  rule(`${C} more (?:is|are) behind\\.`, (truth, more) => count(more) < truth.beings.length - 1),
  rule(`The request travels from the prompt to ${N}\\.`, ({ life }) =>
    [...life.calls.values()].some(({ endedAt }) => endedAt === undefined),
  ),
  rule(`${I} messages? in flight`, () => true),
];

/** General statements about Raft, which hold at any moment. */
const LESSONS: readonly Rule[] = [
  'They hear it and wait\\.',
  'When a quorum has been silent for an election timeout, it resigns, and they elect a leader\\.',
  'A learner gets everything and counts for nothing until it is promoted\\.',
  'A follower may be behind; only the leader knows the newest commit\\.',
  'A follower refuses an append whose previous entry it does not have, and says where to try next\\.',
  'A read waits until a quorum confirms the leader; --consistency=s reads the member’s own store\\.',
  `A rehearsal \\(PreVote\\): would you vote for me in term ${I}\\?`,
  'Each append names the entry before it; a follower takes it only if that one matches\\.',
  'Each drew at random how long it waits for a leader\\.',
  'Whose time is up first asks the others for their votes\\.',
  'Whoever waits in vain for a leader asks for votes\\.',
  'Each member has one vote a term, and refuses whose log is behind its own\\.',
  'Each writes it to disk before it says yes\\.',
  'Nobody’s term changes yet\\.',
  'Now the others learn it\\.',
  'It sent the order only when their logs were equal, and takes no proposal meanwhile\\.',
  'Whether the write survives was still open\\.',
  'If it stays so, nobody wins the term\\.',
  'Each member has one vote a term\\.',
  'It may ask again when its timer has run out once more\\.',
  'So the answer is no older than any write that was answered before\\.',
  'Reads and deletions go on\\.',
  'Compaction and defrag make room, then alarm disarm lets puts in\\.',
  'Nobody will answer; the client only learns that its time is up\\.',
].map((text) => rule(text, () => true));

export const ABOUT_WORK: readonly Rule[] = [...ENTRIES, ...VOTES, ...CLAIMS, ...CALLS, ...ERRANDS, ...LESSONS];
