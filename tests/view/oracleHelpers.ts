/** Helpers shared by the oracle's rules: parsing numbers and names from text, and queries of the ground truth. */
import { allVoters, isMajority, leaders, type MemberState, mayFail, reachableFrom, stateOf, type Truth } from './groundTruth.ts';

export type Rule = readonly [sentence: RegExp, holds: (truth: Truth, ...words: string[]) => boolean];

export const members = (words: string) => (words.match(/n\d/g) ?? []).map((name) => Number(name.slice(1)));
export const member = (truth: Truth, name: string): MemberState => stateOf(truth, Number(name.slice(1)));

export const activeVoters = (truth: Truth) => allVoters(truth).filter((voter) => stateOf(truth, voter).isActive);
/** The most voters that any member reaches directly. */
export const best = (truth: Truth) =>
  Math.max(
    0,
    ...activeVoters(truth).map((voter) => reachableFrom(truth, voter).filter((other) => allVoters(truth).includes(other)).length),
  );
export const majority = ({ voters, outgoing }: Truth) => Math.floor(Math.max(voters.length, outgoing.length) / 2) + 1;
export const canCommit = (truth: Truth, ordinal: number) => isMajority(truth, reachableFrom(truth, ordinal));
export const noneCanCommit = (truth: Truth) =>
  !activeVoters(truth).some((voter) => canCommit(truth, voter)) && !leaders(truth).some(({ ordinal }) => canCommit(truth, ordinal));
export const allMembers = (truth: Truth) => [...allVoters(truth), ...truth.learners];
export const isCommitted = ({ runHistory }: Truth, index: number, term: number) => runHistory.committedTerms.get(index) === term;
export const top = (truth: Truth) => leaders(truth)[0];
/** Checks a phrase such as "5 members", which must count only voters, and call them that if there are learners. */
export const isAll = (truth: Truth, words: string) =>
  Number.parseInt(words, 10) === allVoters(truth).length && words.includes('voter') === truth.learners.length > 0;
/** A voter with a stalled disk runs, but cannot help to commit the next write. */
export const tolerates = (truth: Truth, tolerated: string) =>
  mayFail(truth) === Number(tolerated) &&
  activeVoters(truth).every((one) => stateOf(truth, one).syncTime !== Number.POSITIVE_INFINITY);
/** The voters of each majority that has to agree, with its size. */
export const halves = ({ voters, outgoing }: Truth) =>
  [voters, outgoing].filter((half) => half.length > 0).map((half) => ({ voters: half, needed: Math.floor(half.length / 2) + 1 }));

/** The writes and reads that wait at this member without a log entry, in order. */
export const pending = ({ runHistory }: Truth, name: string) =>
  [...runHistory.calls].flatMap(([call, { words, at, endedAt, entry }]) =>
    /^(?:put |get |txn|compaction)/.test(words) && `n${at}` === name && endedAt === undefined && entry === undefined ? [call] : [],
  );
export const isPending = (truth: Truth, name: string) => pending(truth, name).length > 0;

/** Records a claim that something never happens, to be checked later. */
export function claimNever(
  { runHistory }: Truth,
  sentence: string,
  hasHappened: (runHistory: Truth['runHistory']) => boolean,
): boolean {
  if (!hasHappened(runHistory)) runHistory.neverClaims.set(sentence, hasHappened);
  return !hasHappened(runHistory);
}

export const N = '(n\\d)';
export const L = '(n\\d(?:(?:, n\\d)*(?: and | or |, )n\\d)?)';
export const V = '(\\d+ (?:member|voter)s?)';
export const I = '(\\d+)';
export const rule = (text: string, holds: Rule[1]): Rule => [new RegExp(`^${text}$`), holds];
