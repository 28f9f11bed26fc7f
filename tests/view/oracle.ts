/** The oracle: decides for each sentence that the page can show whether it is true. An unknown sentence is rejected. */

import {
  allVoters,
  areConnected,
  isMajority,
  leaders,
  mayFail,
  reachableFrom,
  stateOf,
  survivesLossOf,
  type Truth,
} from './groundTruth.ts';
import { canReplicate, FAULT_RULES } from './oracleFaultRules.ts';
import {
  activeVoters,
  allMembers,
  best,
  canCommit,
  claimNever,
  I,
  isAll,
  isPending,
  L,
  majority,
  member,
  members,
  N,
  noneCanCommit,
  pending,
  type Rule,
  rule,
  tolerates,
  top,
  V,
} from './oracleHelpers.ts';
import { LOG_RULES } from './oracleLogRules.ts';
import { MEMBER_RULES } from './oracleMemberRules.ts';
import { REPAIR_RULES } from './oracleRepairRules.ts';
import { REQUEST_RULES } from './oracleRequestRules.ts';
import { STORE_RULES } from './oracleStoreRules.ts';

/** Its messages arrive at a majority. */
const isHeard = (truth: Truth, name: string) => {
  const { ordinal } = member(truth, name);
  return isMajority(
    truth,
    activeVoters(truth).filter((one) => one === ordinal || !truth.isCut(ordinal, one)),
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
  rule('NOSPACE alarm: puts are rejected\\.', (truth) => top(truth)?.isFull === true),
  rule(`(Two|Several) leaders, but (?:only ${N}|neither|none) can commit\\.`, (truth, many, name) => {
    const newest = top(truth)?.ordinal ?? 1;
    const isCounted = many === 'Two' ? leaders(truth).length === 2 : leaders(truth).length > 2;
    return isCounted && canReplicate(truth, newest) === (name !== undefined) && (name === undefined || name === `n${newest}`);
  }),
  rule('(?:No leader yet|No leader|Election timers are running)\\.?', (truth) => leaders(truth).length === 0),
  rule(`Leader ${N} is down\\.`, (truth, name) => leaders(truth).length === 0 && !member(truth, name).isUp),
  rule('No quorum|No quorum, so no leader\\.|Nothing new can be committed\\.', noneCanCommit),
  rule(
    `A quorum is ${I} of ${I}, but (?:at most ${I} are connected|(no voter is running)|no voter reaches another)\\.`,
    (truth, needed, all, most, noneRuns) =>
      Number(needed) === majority(truth) &&
      Number(all) === allVoters(truth).length &&
      (most !== undefined ? Number(most) : noneRuns !== undefined ? 0 : 1) === best(truth),
  ),
  rule(`It sends a heartbeat every ${I}\u00a0ms\\.`, (truth, ms) => {
    const { heartbeatInterval = 100_000 } = truth.hosts.get(top(truth)?.ordinal ?? 0)?.config.member.options ?? {};
    return leaders(truth).length === 1 && Number(ms) === Math.round(heartbeatInterval / 1000 / (top(truth)?.clockRate ?? 1));
  }),
  rule(
    `Any ${I} of ${V} may fail\\.`,
    (truth, tolerated, all) =>
      tolerates(truth, tolerated) &&
      isAll(truth, all) &&
      allMembers(truth).every((one) => stateOf(truth, one).isUp && !truth.isCut(top(truth)?.ordinal ?? 0, one)),
  ),
  rule(
    `A quorum is ${I} of ${V}(?:, and ${I} are running)?: (?:any ${I} (?:more )?may fail|it is lost if ${L} fails|one more failure stops all commits)\\.`,
    (truth, needed, all, running, tolerated, critical) => {
      if (Number(needed) !== majority(truth) || !isAll(truth, all)) return false;
      if (running !== undefined && Number(running) !== activeVoters(truth).length) return false;
      if (tolerated !== undefined) return tolerates(truth, tolerated);
      return (critical === undefined ? activeVoters(truth) : members(critical)).every((one) => !survivesLossOf(truth, [one]));
    },
  ),
  rule('No fault tolerance\\.', (truth) => mayFail(truth) <= 0),
  rule(`The quorum is lost if ${L} fails\\.`, (truth, critical) => members(critical).every((one) => !survivesLossOf(truth, [one]))),
  rule(
    `Any ${I} (member|voter)s? may fail\\.`,
    (truth, tolerated, noun) => tolerates(truth, tolerated) && (noun === 'voter') === truth.learners.length > 0,
  ),
  rule('The rest would still form a quorum\\.', (truth) => mayFail(truth) > 0),
  rule(`${N} is a quorum by itself\\.`, (truth, name) => isMajority(truth, [member(truth, name).ordinal])),
  rule('With a single voter, .*', (truth) => allVoters(truth).length === 1),
  rule(
    `(A majority hears )?${N}(?:, but responses are lost: it has| reaches) ${I} of the ${I} voters it needs(?: and has not heard from a majority for [\\d.]+ s)?\\.`,
    (truth, heard, name, reached, needed) => {
      if ((heard !== undefined) !== isHeard(truth, name)) return false;
      const met = reachableFrom(truth, member(truth, name).ordinal).filter((one) => allVoters(truth).includes(one));
      return Number(reached) === met.length && Number(needed) === majority(truth);
    },
  ),
  rule(
    `Leader ${N} has no quorum`,
    (truth, name) => member(truth, name).role === 'leader' && !canCommit(truth, member(truth, name).ordinal),
  ),
  rule('Too few responses reach it\\.', (truth) => {
    const leader = top(truth)?.ordinal ?? 0;
    const heard = activeVoters(truth).filter((voter) => !truth.isCut(voter, leader));
    return leader > 0 && !isMajority(truth, heard);
  }),
  rule(`A majority elected ${N}\\.`, (truth, name) => top(truth)?.ordinal === member(truth, name).ordinal),
  rule(
    `${N} has not heard from a majority for [\\d.]+ s(?: and is about to step down)?\\.`,
    (truth, name) => member(truth, name).role === 'leader',
  ),
  rule(
    `${N} does not know that a majority elected ${N}\\.`,
    (truth, old, name) => member(truth, old).term < member(truth, name).term,
  ),
  rule(
    `${N} steps down when the next message from ${N} brings term ${I}\\.`,
    (truth, old, from, term) =>
      member(truth, from).term === Number(term) &&
      member(truth, old).term < Number(term) &&
      !truth.isCut(member(truth, from).ordinal, member(truth, old).ordinal),
  ),
  rule('Joint consensus\\.?|Both majorities must agree\\.', (truth) => truth.outgoing.length > 0),
];

const newestTerm = (truth: Truth) => Math.max(...activeVoters(truth).map((voter) => stateOf(truth, voter).term));
/** The members that voted for themselves in that term. */
const candidatesIn = (truth: Truth, term: number) =>
  allVoters(truth).filter((voter) => truth.runHistory.votes.get(term)?.get(voter) === voter);
const votesFor = (truth: Truth, candidate: number) =>
  allVoters(truth).filter((voter) => truth.runHistory.votes.get(newestTerm(truth))?.get(voter) === candidate).length;

/** Sentences about campaigns, votes and refusals. */
const ELECTIONS: readonly Rule[] = [
  rule(`${L} (?:is|are) in PreVote for term ${I}\\.`, (truth, some, term) =>
    members(some).every((one) => stateOf(truth, one).role === 'pre-candidate' && stateOf(truth, one).term + 1 === Number(term)),
  ),
  rule(
    `${N} is a candidate in term ${I}\\.`,
    (truth, name, term) => member(truth, name).role === 'candidate' && member(truth, name).term === Number(term),
  ),
  rule(`${L} are candidates in term ${I}\\.`, (truth, some, term) =>
    members(some).every((one) => stateOf(truth, one).role === 'candidate' && stateOf(truth, one).term === Number(term)),
  ),
  rule(`${N} rejected ${N}: its last log term is ${I}, ${N}’s only ${I}\\.`, (truth, _voter, asked, term, name, own) => {
    const candidate = member(truth, name);
    return asked === name && candidate.termAt(candidate.last) === Number(own) && Number(term) > Number(own);
  }),
  rule(
    `${N} rejected ${N}: its last log index is ${I}, ${N}’s only ${I}\\.`,
    (truth, _voter, asked, last, name, own) =>
      asked === name && member(truth, name).last === Number(own) && Number(last) > Number(own),
  ),
  rule(`${N} rejected ${N}: it already voted for (itself|n\\d) in term ${I}\\.`, (truth, name, asked, vote, term) => {
    const voter = member(truth, name);
    const now = vote === 'itself' ? voter.ordinal : member(truth, vote).ordinal;
    if (asked === vote || asked === name) return false;
    return !voter.isUp || (voter.term === Number(term) ? voter.vote === now : voter.term > Number(term));
  }),
  rule(
    `${N} rejected ${N}: it is in term ${I}, and the request was for term ${I}\\.`,
    (truth, name, _whom, term, asked) =>
      Number(asked) <= Number(term) && (!member(truth, name).isUp || member(truth, name).term >= Number(term)),
  ),
  rule(
    `${N} ignored ${N}: it was the leader itself\\.`,
    (truth, name) => !member(truth, name).isUp || member(truth, name).term > 0,
  ),
  rule(
    `${L} (?:rejected|ignored) ${N}: (?:it|they) had heard from leader ${N} within the last ([\\d.]+) s\\.`,
    ({ runHistory, hasLostTicks }, some, whom, leader, ago) =>
      runHistory.asked.has(Number(whom.slice(1))) &&
      !members(some).some((one) => [leader, whom].includes(`n${one}`)) &&
      (Number(ago) <= 1 || hasLostTicks),
  ),
  rule(
    `${L} (?:rejected|ignored) ${N}: (?:it|they) still followed ${N}, because a member blocked in fsync does not tick\\.`,
    ({ runHistory, hasLostTicks }, some, whom, leader) =>
      hasLostTicks &&
      runHistory.asked.has(Number(whom.slice(1))) &&
      !members(some).some((one) => [leader, whom].includes(`n${one}`)),
  ),
  rule(
    `${N} cannot win term ${I}\\.`,
    (truth, name, term) =>
      member(truth, name).role === 'candidate' &&
      claimNever(truth, `${name} cannot win term ${term}`, ({ won }) => won.get(Number(term)) === Number(name.slice(1))),
  ),
  rule(`(?:Split vote in|No candidate can win) term ${I}\\.?`, (truth, term) =>
    claimNever(truth, `term ${term} has no winner`, ({ won }) => won.has(Number(term))),
  ),
  rule(`${N} cannot get enough pre-votes\\.`, (truth, name) => member(truth, name).role === 'pre-candidate'),
  rule(`${L} (?:is|are) also in PreVote\\.`, (truth, some) =>
    members(some).every((one) => stateOf(truth, one).role === 'pre-candidate'),
  ),
  rule(`${L} (?:is also a candidate|are also candidates)\\.`, (truth, some) =>
    members(some).every((one) => stateOf(truth, one).role === 'candidate'),
  ),
  rule(`Candidates tied in term ${I}`, (truth, term) => candidatesIn(truth, Number(term)).length > 1),
  rule('No candidate is ahead\\.', (truth) => {
    const votes = candidatesIn(truth, newestTerm(truth)).map((one) => votesFor(truth, one));
    return leaders(truth).every(({ term }) => term < newestTerm(truth)) && new Set(votes).size === 1;
  }),
  rule(
    `${L} voted for themselves, but a leader needs ${I}\\.`,
    (truth, some, needed) =>
      Number(needed) === majority(truth) && members(some).join() === candidatesIn(truth, newestTerm(truth)).join(),
  ),
  rule(`Votes: (.*), but a leader needs ${I}\\.`, (truth, tally, needed) => {
    const given = [...tally.matchAll(/n(\d) has (\w+)/g)].map(([, one, votes]) => [Number(one), Number(votes ?? '')]);
    return (
      Number(needed) === majority(truth) &&
      given.every(([one = 0, votes]) => votesFor(truth, one) === votes) &&
      given.length === candidatesIn(truth, newestTerm(truth)).length
    );
  }),
  rule(
    `A leader needs ${I} votes, and no candidate has more than ${I}\\.`,
    (truth, needed, most) =>
      Number(needed) === majority(truth) &&
      Math.max(...candidatesIn(truth, newestTerm(truth)).map((one) => votesFor(truth, one))) === Number(most),
  ),
];

/** Sentences that name faults. */
const FAULTS: readonly Rule[] = [
  rule(`${L} (?:is|are) down\\.`, (truth, some) =>
    members(some).every((one) => !stateOf(truth, one).isUp && truth.runHistory.ran.has(one)),
  ),
  rule(`${L} (?:has|have) not started yet\\.`, (truth, some) => members(some).every((one) => !truth.runHistory.ran.has(one))),
  rule(`It cannot reach ${L}\\.`, (truth, some) => members(some).every((one) => truth.isCut(top(truth)?.ordinal ?? 0, one))),
  rule(`${L} cannot reach it\\.`, (truth, some) => members(some).every((one) => truth.isCut(one, top(truth)?.ordinal ?? 0))),
  rule(`It cannot reach ${L}, and ${L} cannot reach it\\.`, (truth, notHearing, notHeard) => {
    const leader = top(truth)?.ordinal ?? 0;
    return (
      members(notHearing).every((one) => truth.isCut(leader, one)) && members(notHeard).every((one) => truth.isCut(one, leader))
    );
  }),
  rule(`${N} is not running, so it cannot respond\\.`, (truth, name) => !member(truth, name).isUp),
  rule(
    `${N} cannot complete the request: its link to ${N} is cut\\.`,
    (truth, from, to) => isPending(truth, from) && !areConnected(truth, member(truth, from).ordinal, member(truth, to).ordinal),
  ),
  rule(
    `${N} is not the leader, so it forwards the request to ${N}\\.`,
    (truth, from, to) => isPending(truth, from) && areConnected(truth, member(truth, from).ordinal, member(truth, to).ordinal),
  ),
  rule(`${N} forwarded the request, but it was lost\\.`, (truth, name) => {
    const [newest] = pending(truth, name).slice(-1);
    if (newest === undefined) return false;
    return claimNever(truth, `call ${newest} is lost on its way`, ({ calls }) => calls.get(newest)?.entry !== undefined);
  }),
  rule('It is not sent again\\.', (truth) => truth.memberStates.some(({ ordinal }) => isPending(truth, `n${ordinal}`))),
  rule(
    `${N} knows no leader, so the request waits there\\.`,
    (truth, name) => isPending(truth, name) && member(truth, name).leader === 0,
  ),
];

/** The cut links between displayed members. */
const cutLinks = (truth: Truth) => {
  const present = truth.memberStates
    .map(({ ordinal }) => ordinal)
    .filter((one) => allMembers(truth).includes(one) || stateOf(truth, one).isUp);
  return present.flatMap((a) => present.filter((b) => b > a && (truth.isCut(a, b) || truth.isCut(b, a)))).length;
};

const HINTS: readonly Rule[] = [
  rule(`${I} links? (?:is|are) cut\\.`, (truth, links) => cutLinks(truth) === Number(links)),
  rule('Heal the cut links\\.', (truth) => cutLinks(truth) > 0),
  rule(
    `A quorum is ${I}, with at most ${I} connected\\.`,
    (truth, needed, most) => Number(needed) === majority(truth) && Number(most) === best(truth),
  ),
  rule(
    `Start ${L}\\.`,
    (truth, some) => members(some).every((one) => !stateOf(truth, one).isUp) && activeVoters(truth).length === majority(truth) - 1,
  ),
  rule(`Start ${I} more\\.`, (truth, more) => activeVoters(truth).length === majority(truth) - Number(more)),
  rule(
    `${N} (?:is not running: |was not running\\. To recover from this, )start it(?:, or connect to ${N})?\\.`,
    (truth, name, ask) => !member(truth, name).isUp && answers(truth, ask),
  ),
  rule(
    `${N} (?:(?:cannot|could not) (reach)|receive[sd] no messages from) the leader, ${N}(?:: |\\. To recover from this, )heal (that link|the partition)(?:, or connect to ${N})?\\.`,
    (truth, name, way, leader, what, ask) => {
      const ends = [member(truth, name).ordinal, member(truth, leader).ordinal] as const;
      const isLost = way === 'reach' ? truth.isCut(...ends) : truth.isCut(ends[1], ends[0]);
      return isLost && truth.isWalled(...ends) === (what === 'the partition') && leads(truth, leader) && answers(truth, ask);
    },
  ),
  rule(
    `${N} (?:reache[sd]|(?:can|could) (send), but (?:gets|got) responses from) ${I} of ${I} voters, including itself; quorum is ${I}\\.(?: (?:To recover from this, )?([Rr]estore ${I} of|[Ss]tart|[Hh]eal the link to|[Hh]eal the partition).*?(?:connect to ${N})?\\.)?`,
    (truth, name, heard, reached, all, quorum, how, several, ask) => {
      if ((heard !== undefined) !== isHeard(truth, name)) return false;
      const met = reachableFrom(truth, member(truth, name).ordinal).filter((one) => allVoters(truth).includes(one));
      const missing = Number(quorum) - met.length;
      const apart = allVoters(truth).filter((one) => stateOf(truth, one).isUp && !met.includes(one));
      const isEnough =
        how?.endsWith('the partition') === true
          ? apart.length >= missing && apart.some((one) => truth.isWalled(one, member(truth, name).ordinal))
          : how === undefined || missing === (several === undefined ? 1 : Number(several));
      const isCounted = [met.length, allVoters(truth).length, majority(truth)].join() === [reached, all, quorum].join();
      return isCounted && missing > 0 && isEnough && answers(truth, ask);
    },
  ),
  rule(
    `No leader could commit at that point, but ${N} could reach a quorum\\.`,
    (truth, name) =>
      !leaders(truth).some((one) => one === top(truth) && canCommit(truth, one.ordinal)) &&
      canCommit(truth, member(truth, name).ordinal),
  ),
  rule(`By then, ${N} had a leader and a quorum again\\.`, (truth, name) => {
    const leader = top(truth);
    return (
      leader !== undefined && canCommit(truth, leader.ordinal) && areConnected(truth, member(truth, name).ordinal, leader.ordinal)
    );
  }),
  rule('Retry\\.', () => true),
  rule(
    `${N} had been removed from the cluster\\.(?: To recover from this, connect to ${N}\\.)?`,
    (truth, name, ask) => !allMembers(truth).includes(member(truth, name).ordinal) && answers(truth, ask),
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
    ? areConnected(truth, ordinal, leader.ordinal)
    : canCommit(truth, ordinal);
}

export const RULES: readonly Rule[] = [
  ...LEADING,
  ...ELECTIONS,
  ...FAULTS,
  ...HINTS,
  ...REQUEST_RULES,
  ...LOG_RULES,
  ...MEMBER_RULES,
  ...STORE_RULES,
  ...REPAIR_RULES,
  ...FAULT_RULES,
];

/** undefined for an unknown sentence. */
export function isTrue(truth: Truth, sentence: string): boolean | undefined {
  if (!RULE_CACHE.has(sentence)) RULE_CACHE.set(sentence, ruleFor(sentence));
  const found = RULE_CACHE.get(sentence);
  return found?.holds(truth, ...found.words);
}

/** Caches each sentence's rule and captures, because most sentences recur. */
const RULE_CACHE = new Map<string, { readonly holds: Rule[1]; readonly words: readonly string[] } | undefined>();

function ruleFor(sentence: string) {
  for (const [text, holds] of RULES) {
    const found = text.exec(sentence);
    if (found !== null) return { holds, words: found.slice(1) };
  }
  return undefined;
}
