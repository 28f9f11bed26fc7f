/** The oracle: decides for each sentence that the page can show whether it is true. An unknown sentence is rejected. */

import { allVoters, being, company, goesOnWithout, isMajority, leaders, mayFail, meet, type Truth } from './groundTruth.ts';
import {
  best,
  C,
  canCommit,
  count,
  deny,
  everybody,
  I,
  isAll,
  isPending,
  L,
  majority,
  member,
  members,
  N,
  nobodyCan,
  pending,
  type Rule,
  ranked,
  rule,
  tolerates,
  top,
  V,
} from './oracleHelpers.ts';
import { ABOUT_MEMBERS } from './oracleMemberRules.ts';
import { ABOUT_WORK } from './oracleRequestRules.ts';

/** Its messages arrive at a majority. */
const isHeard = (truth: Truth, name: string) => {
  const { ordinal } = member(truth, name);
  return isMajority(
    truth,
    ranked(truth).filter((one) => one === ordinal || !truth.isCut(ordinal, one)),
  );
};

/** Sentences about leaders, commits and fault tolerance. */
const LEADING: readonly Rule[] = [
  rule(`${N} leads term ${I}\\.`, (truth, name, term) => {
    const one = member(truth, name);
    return leaders(truth).length === 1 && one.role === 'leader' && one.term === Number(term) && canCommit(truth, one.ordinal);
  }),
  rule(`${N} still leads term ${I}, but cannot commit\\.`, (truth, name, term) => {
    const one = member(truth, name);
    return one.role === 'leader' && one.term === Number(term) && !canCommit(truth, one.ordinal);
  }),
  rule('The store is full: every put is refused\\.', (truth) => top(truth)?.isFull === true),
  rule(`${C} members think they lead\\.`, (truth, many) => leaders(truth).length === count(many)),
  rule(
    `Only ${N} can commit\\.`,
    (truth, name) => top(truth)?.ordinal === member(truth, name).ordinal && canCommit(truth, member(truth, name).ordinal),
  ),
  rule('(?:Neither|None) can commit\\.', (truth) => !canCommit(truth, top(truth)?.ordinal ?? 1)),
  rule(
    '(?:No leader yet|No leader|Every member waits for its timer|The others wait for their timers)\\.?',
    (truth) => leaders(truth).length === 0,
  ),
  rule(`${N}, the leader, is stopped\\.`, (truth, name) => leaders(truth).length === 0 && !member(truth, name).isUp),
  rule('Nobody can lead: too few members reach each other\\.', nobodyCan),
  rule('(?:No quorum|Nothing can commit\\.|Only what is committed is safe\\.)', nobodyCan),
  rule(
    `${C} of ${C} must agree, but (?:at most ${C} can work together|(none of them runs)|none reaches another)\\.`,
    (truth, needed, all, most, noneRuns) =>
      count(needed) === majority(truth) &&
      count(all) === allVoters(truth).length &&
      (most !== undefined ? count(most) : noneRuns !== undefined ? 0 : 1) === best(truth),
  ),
  rule('Everybody hears it ten times a second\\.', (truth) =>
    everybody(truth).every((one) => being(truth, one).isUp && !truth.isCut(top(truth)?.ordinal ?? 0, one)),
  ),
  rule(`Any ${C} of ${V} may fail\\.`, (truth, spare, all) => tolerates(truth, spare) && isAll(truth, all)),
  rule(
    `${C} of ${V} must agree: any ${C} may still fail\\.`,
    (truth, needed, all, spare) => count(needed) === majority(truth) && isAll(truth, all) && tolerates(truth, spare),
  ),
  rule(
    `${C} of ${V} are left, ${C} are needed: any ${C} more may fail\\.`,
    (truth, running, all, needed, spare) =>
      count(running) === ranked(truth).length && isAll(truth, all) && count(needed) === majority(truth) && tolerates(truth, spare),
  ),
  rule(
    `${C} of ${V} are left and all of them are needed\\.`,
    (truth, running, all) =>
      count(running) === ranked(truth).length &&
      isAll(truth, all) &&
      ranked(truth).every((voter) => !goesOnWithout(truth, [voter])),
  ),
  rule('(?:One more fault and nothing commits|None may fail now)\\.', (truth) => mayFail(truth) === 0),
  rule(
    `${C} of ${V} must agree: without ${L} nobody reaches so many\\.`,
    (truth, needed, all, vital) =>
      count(needed) === majority(truth) && isAll(truth, all) && members(vital).every((one) => !goesOnWithout(truth, [one])),
  ),
  rule(`Without ${L} nobody reaches a quorum\\.`, (truth, vital) => members(vital).every((one) => !goesOnWithout(truth, [one]))),
  rule(
    `Any ${C}((?: voters?)?) may fail\\.`,
    (truth, spare, voters) => tolerates(truth, spare) && (voters !== '') === truth.learners.length > 0,
  ),
  rule(`Every 100\u00a0ms ${N} says that it still leads\\.`, (truth, name) => member(truth, name).role === 'leader'),
  rule('A quorum would remain\\.', (truth) => mayFail(truth) > 0),
  rule(`${N} is a quorum by itself: its own disk decides\\.`, (truth, name) => isMajority(truth, [member(truth, name).ordinal])),
  rule('A quorum of one: what is on its own disk is committed\\.', (truth) => allVoters(truth).length === 1),
  rule(
    `(A majority hears )?${N}(?:, but answers are lost: it can count on| reaches) ${C} of the ${C} it needs(?: and has not heard from a majority for [\\d.]+ s)?\\.`,
    (truth, heard, name, reached, needed) => {
      if ((heard !== undefined) !== isHeard(truth, name)) return false;
      const met = company(truth, member(truth, name).ordinal).filter((one) => allVoters(truth).includes(one));
      return count(reached) === met.length && count(needed) === majority(truth);
    },
  ),
  rule('It hears too few members\\.', (truth) => {
    const leader = top(truth)?.ordinal ?? 0;
    const heard = ranked(truth).filter((voter) => !truth.isCut(voter, leader));
    return leader > 0 && !isMajority(truth, heard);
  }),
  rule(`A majority elected ${N}\\.`, (truth, name) => top(truth)?.ordinal === member(truth, name).ordinal),
  rule(
    `${N} has not heard from a majority for [\\d.]+ s(?: and is about to resign)?\\.`,
    (truth, name) => member(truth, name).role === 'leader',
  ),
  rule(
    `${N} does not know that a majority elected ${N}\\.`,
    (truth, old, name) => member(truth, old).term < member(truth, name).term,
  ),
  rule(
    `The next message from ${N} tells ${N} of term ${I}, and it gives up the lead\\.`,
    (truth, from, old, term) =>
      member(truth, from).term === Number(term) &&
      member(truth, old).term < Number(term) &&
      !truth.isCut(member(truth, from).ordinal, member(truth, old).ordinal),
  ),
  rule('Two configurations stand\\.|Two configurations|Both majorities must agree\\.', (truth) => truth.outgoing.length > 0),
];

const newestTerm = (truth: Truth) => Math.max(...ranked(truth).map((voter) => being(truth, voter).term));
/** The members that voted for themselves in that term. */
const standsFor = (truth: Truth, term: number) =>
  allVoters(truth).filter((voter) => truth.life.votes.get(term)?.get(voter) === voter);
const votesFor = (truth: Truth, candidate: number) =>
  allVoters(truth).filter((voter) => truth.life.votes.get(newestTerm(truth))?.get(voter) === candidate).length;

/** Sentences about campaigns, votes and refusals. */
const ELECTIONS: readonly Rule[] = [
  rule(`${L} asks? who would vote in term ${I}\\.`, (truth, some, term) =>
    members(some).every((one) => being(truth, one).role === 'pre-candidate' && being(truth, one).term + 1 === Number(term)),
  ),
  rule(
    `${N} asks for votes in term ${I}\\.`,
    (truth, name, term) => member(truth, name).role === 'candidate' && member(truth, name).term === Number(term),
  ),
  rule(`${L} (?:both|all) want term ${I}\\.`, (truth, some, term) =>
    members(some).every((one) => being(truth, one).role === 'candidate' && being(truth, one).term === Number(term)),
  ),
  rule(`${N} refused ${N}: its last entry is of term ${I}, ${N}’s of term ${I}\\.`, (truth, _voter, asked, term, name, own) => {
    const candidate = member(truth, name);
    return asked === name && candidate.termAt(candidate.last) === Number(own) && Number(term) > Number(own);
  }),
  rule(
    `${N} refused ${N}: its log goes to ${I}, ${N}’s only to ${I}\\.`,
    (truth, _voter, asked, last, name, own) =>
      asked === name && member(truth, name).last === Number(own) && Number(last) > Number(own),
  ),
  rule(`${N} refused ${N}: in term ${I} it has already voted for (itself|n\\d)\\.`, (truth, name, asked, term, vote) => {
    const voter = member(truth, name);
    const now = vote === 'itself' ? voter.ordinal : member(truth, vote).ordinal;
    if (asked === vote || asked === name) return false;
    return !voter.isUp || (voter.term === Number(term) ? voter.vote === now : voter.term > Number(term));
  }),
  rule(
    `${N} refused ${N}: it is in term ${I}, and ${N} asks for term ${I}\\.`,
    (truth, name, whom, term, candidate, asked) =>
      whom === candidate &&
      Number(asked) <= Number(term) &&
      (!member(truth, name).isUp || member(truth, name).term >= Number(term)),
  ),
  rule(`${N} ignored ${N}: it leads itself\\.`, (truth, name) => !member(truth, name).isUp || member(truth, name).term > 0),
  rule(
    `${L} (?:refused|ignored) ${N}: (?:it|they) had heard ${N} within the last ([\\d.]+) s\\.`,
    ({ life }, some, whom, leader, ago) =>
      life.asked.has(Number(whom.slice(1))) && !members(some).some((one) => [leader, whom].includes(`n${one}`)) && Number(ago) <= 1,
  ),
  rule(
    `${N} cannot win term ${I} any more\\.`,
    (truth, name, term) =>
      member(truth, name).role === 'candidate' &&
      deny(truth, `${name} cannot win term ${term}`, ({ won }) => won.get(Number(term)) === Number(name.slice(1))),
  ),
  rule(`Nobody won term ${I}\\.`, (truth, term) => deny(truth, `Nobody won term ${term}`, ({ won }) => won.has(Number(term)))),
  rule(`${N} does not get the yeses it needs\\.`, (truth, name) => member(truth, name).role === 'pre-candidate'),
  rule(`${L} asks?, too\\.`, (truth, some) => members(some).every((one) => being(truth, one).role === 'pre-candidate')),
  rule(`${L} campaigns?, too\\.`, (truth, some) => members(some).every((one) => being(truth, one).role === 'candidate')),
  rule(`Term ${I}: a split vote`, (truth, term) => standsFor(truth, Number(term)).length > 1),
  rule('Nobody is ahead\\.', (truth) => {
    const votes = standsFor(truth, newestTerm(truth)).map((one) => votesFor(truth, one));
    return leaders(truth).every(({ term }) => term < newestTerm(truth)) && new Set(votes).size === 1;
  }),
  rule(
    `${L} each voted for itself, (?:and|but) ${C} votes elect\\.`,
    (truth, some, needed) =>
      count(needed) === majority(truth) && members(some).join() === standsFor(truth, newestTerm(truth)).join(),
  ),
  rule(`(n\\d has \\w+.*) of the votes, but ${C} votes elect\\.`, (truth, tally, needed) => {
    const given = [...tally.matchAll(/n(\d) has (\w+)/g)].map(([, one, votes]) => [Number(one), count(votes ?? '')]);
    return (
      count(needed) === majority(truth) &&
      given.every(([one = 0, votes]) => votesFor(truth, one) === votes) &&
      given.length === standsFor(truth, newestTerm(truth)).length
    );
  }),
  rule(
    `${C} votes elect, and nobody has more than ${C}\\.`,
    (truth, needed, most) =>
      count(needed) === majority(truth) &&
      Math.max(...standsFor(truth, newestTerm(truth)).map((one) => votesFor(truth, one))) === count(most),
  ),
];

/** Sentences that name faults. */
const FAULTS: readonly Rule[] = [
  rule(`${L} (?:is|are) stopped\\.`, (truth, some) =>
    members(some).every((one) => !being(truth, one).isUp && truth.life.ran.has(one)),
  ),
  rule(`${L} (?:has|have) not started yet\\.`, (truth, some) => members(some).every((one) => !truth.life.ran.has(one))),
  rule(`${L} cannot hear it\\.`, (truth, some) => members(some).every((one) => truth.isCut(top(truth)?.ordinal ?? 0, one))),
  rule(`It cannot hear ${L}\\.`, (truth, some) => members(some).every((one) => truth.isCut(one, top(truth)?.ordinal ?? 0))),
  rule(`${L} cannot hear it, and it cannot hear ${L}\\.`, (truth, deaf, mute) => {
    const leader = top(truth)?.ordinal ?? 0;
    return members(deaf).every((one) => truth.isCut(leader, one)) && members(mute).every((one) => truth.isCut(one, leader));
  }),
  rule(`${N} (?:does not run, so nobody answers there)\\.`, (truth, name) => !member(truth, name).isUp),
  rule(
    `${N} cannot pass the request on: its link to ${N} is cut\\.`,
    (truth, from, to) => isPending(truth, from) && !meet(truth, member(truth, from).ordinal, member(truth, to).ordinal),
  ),
  rule(
    `${N} follows, so it passes the request on to ${N}\\.`,
    (truth, from, to) => isPending(truth, from) && meet(truth, member(truth, from).ordinal, member(truth, to).ordinal),
  ),
  rule(`${N} passed the request on, and it was lost\\.`, (truth, name) => {
    const [newest] = pending(truth, name).slice(-1);
    if (newest === undefined) return false;
    return deny(truth, `call ${newest} is lost on its way`, ({ calls }) => calls.get(newest)?.entry !== undefined);
  }),
  rule('Nobody sends it again, so its client waits in vain\\.', (truth) =>
    truth.beings.some(({ ordinal }) => isPending(truth, `n${ordinal}`)),
  ),
  rule(
    `${N} knows no leader, so the request waits there\\.`,
    (truth, name) => isPending(truth, name) && member(truth, name).leader === 0,
  ),
];

/** The cut links between displayed members. */
const cutLinks = (truth: Truth) => {
  const present = truth.beings
    .map(({ ordinal }) => ordinal)
    .filter((one) => everybody(truth).includes(one) || being(truth, one).isUp);
  return present.flatMap((a) => present.filter((b) => b > a && (truth.isCut(a, b) || truth.isCut(b, a)))).length;
};

const HINTS: readonly Rule[] = [
  rule(`${C} links? (?:is|are) cut\\.`, (truth, links) => cutLinks(truth) === count(links)),
  rule('Heal what is cut\\.', (truth) => cutLinks(truth) > 0),
  rule(
    `${C} must reach each other, and at most ${C} (?:does|do)\\.`,
    (truth, needed, most) => count(needed) === majority(truth) && count(most) === best(truth),
  ),
  rule(
    `Start ${L}\\.`,
    (truth, some) => members(some).every((one) => !being(truth, one).isUp) && ranked(truth).length === majority(truth) - 1,
  ),
  rule(`Start ${C} more\\.`, (truth, more) => ranked(truth).length === majority(truth) - count(more)),
  rule(
    `No process (?:runs|ran) at ${N}(?:: start it|\\. It would have helped to start it)(?:, or (?:to )?ask ${N})?\\.`,
    (truth, name, ask) => !member(truth, name).isUp && answers(truth, ask),
  ),
  rule(
    `${N} (?:does|did) not (reach|hear) the leader, ${N}(?:: |\\. It would have helped to )heal (that link|the split)(?:, or (?:to )?ask ${N})?\\.`,
    (truth, name, way, leader, what, ask) => {
      const ends = [member(truth, name).ordinal, member(truth, leader).ordinal] as const;
      const isLost = way === 'reach' ? truth.isCut(...ends) : truth.isCut(ends[1], ends[0]);
      return isLost && truth.isWalled(...ends) === (what === 'the split') && leads(truth, leader) && answers(truth, ask);
    },
  ),
  rule(
    `${N} (?:reache[sd]|(?:is|was) (heard), but ha[sd] answers from) ${I} of ${I} voters, itself included, and a quorum is ${I}\\.(?: (?:It would have helped to )?([Bb]ring back ${I} of|[Ss]tart|[Hh]eal the link to|[Hh]eal the split).*?(?:ask ${N})?\\.)?`,
    (truth, name, heard, reached, all, quorum, how, several, ask) => {
      if ((heard !== undefined) !== isHeard(truth, name)) return false;
      const met = company(truth, member(truth, name).ordinal).filter((one) => allVoters(truth).includes(one));
      const missing = Number(quorum) - met.length;
      const apart = allVoters(truth).filter((one) => being(truth, one).isUp && !met.includes(one));
      const isEnough =
        how?.endsWith('the split') === true
          ? apart.length >= missing && apart.some((one) => truth.isWalled(one, member(truth, name).ordinal))
          : how === undefined || missing === (several === undefined ? 1 : Number(several));
      const isCounted = [met.length, allVoters(truth).length, majority(truth)].join() === [reached, all, quorum].join();
      return isCounted && missing > 0 && isEnough && answers(truth, ask);
    },
  ),
  rule(
    `No leader could commit at that moment, but ${N} reached a quorum\\.`,
    (truth, name) =>
      !leaders(truth).some((one) => one === top(truth) && canCommit(truth, one.ordinal)) &&
      canCommit(truth, member(truth, name).ordinal),
  ),
  rule(`${N} had a leader and a quorum again by then; the request was lost before that\\.`, (truth, name) => {
    const leader = top(truth);
    return leader !== undefined && canCommit(truth, leader.ordinal) && meet(truth, member(truth, name).ordinal, leader.ordinal);
  }),
  rule('Ask again\\.', () => true),
  rule(
    `${N} had been removed from the cluster\\.(?: It would have helped to ask ${N}\\.)?`,
    (truth, name, ask) => !everybody(truth).includes(member(truth, name).ordinal) && answers(truth, ask),
  ),
];

const leads = (truth: Truth, name: string) =>
  member(truth, name).role === 'leader' && canCommit(truth, member(truth, name).ordinal);

/** A recommended member must reach the leader, or be able to lead. */
function answers(truth: Truth, name: string | undefined): boolean {
  if (name === undefined) return true;
  const { ordinal } = member(truth, name);
  const leader = top(truth);
  return leader !== undefined && canCommit(truth, leader.ordinal)
    ? meet(truth, ordinal, leader.ordinal)
    : canCommit(truth, ordinal);
}

export const RULES: readonly Rule[] = [...LEADING, ...ELECTIONS, ...FAULTS, ...HINTS, ...ABOUT_WORK, ...ABOUT_MEMBERS];

/** undefined for an unknown sentence. */
export function isSo(truth: Truth, sentence: string): boolean | undefined {
  if (!FOUND.has(sentence)) FOUND.set(sentence, ruleFor(sentence));
  const found = FOUND.get(sentence);
  return found?.holds(truth, ...found.words);
}

/** Caches each sentence's rule and captures, because most sentences recur. */
const FOUND = new Map<string, { readonly holds: Rule[1]; readonly words: readonly string[] } | undefined>();

function ruleFor(sentence: string) {
  for (const [text, holds] of RULES) {
    const found = text.exec(sentence);
    if (found !== null) return { holds, words: found.slice(1) };
  }
  return undefined;
}
