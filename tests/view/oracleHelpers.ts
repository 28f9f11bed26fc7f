/** Helpers shared by the oracle's rules: parsing numbers and names from text, and queries of the ground truth. */
import { allVoters, type Being, being, company, isMajority, leaders, mayFail, type Truth } from './groundTruth.ts';

export type Rule = readonly [sentence: RegExp, holds: (truth: Truth, ...words: string[]) => boolean];

export const members = (words: string) => (words.match(/n\d/g) ?? []).map((name) => Number(name.slice(1)));
export const member = (truth: Truth, name: string): Being => being(truth, Number(name.slice(1)));

export const ranked = (truth: Truth) => allVoters(truth).filter((voter) => being(truth, voter).isActive);
/** The most voters that any member reaches directly. */
export const best = (truth: Truth) =>
  Math.max(0, ...ranked(truth).map((voter) => company(truth, voter).filter((other) => allVoters(truth).includes(other)).length));
export const majority = ({ voters, outgoing }: Truth) => Math.floor(Math.max(voters.length, outgoing.length) / 2) + 1;
export const canCommit = (truth: Truth, ordinal: number) => isMajority(truth, company(truth, ordinal));
export const nobodyCan = (truth: Truth) =>
  !ranked(truth).some((voter) => canCommit(truth, voter)) && !leaders(truth).some(({ ordinal }) => canCommit(truth, ordinal));
export const everybody = (truth: Truth) => [...allVoters(truth), ...truth.learners];
export const isCommitted = ({ life }: Truth, index: number, term: number) => life.decided.get(index) === term;
export const top = (truth: Truth) => leaders(truth)[0];
/** Checks a phrase such as "5 members", which must count only voters, and call them that if there are learners. */
export const isAll = (truth: Truth, words: string) =>
  Number.parseInt(words, 10) === allVoters(truth).length && words.includes('voter') === truth.learners.length > 0;
/** A voter with a stalled disk runs, but cannot help to commit the next write. */
export const tolerates = (truth: Truth, spare: string) =>
  mayFail(truth) === Number(spare) && ranked(truth).every((one) => being(truth, one).syncTime !== Number.POSITIVE_INFINITY);
/** The voters of each majority that has to agree, with its size. */
export const halves = ({ voters, outgoing }: Truth) =>
  [voters, outgoing].filter((half) => half.length > 0).map((half) => ({ voters: half, needed: Math.floor(half.length / 2) + 1 }));

/** The writes and reads that wait at this member without a log entry, in order. */
export const pending = ({ life }: Truth, name: string) =>
  [...life.calls].flatMap(([call, { words, at, endedAt, entry }]) =>
    /^(?:put |get |txn|compaction)/.test(words) && `n${at}` === name && endedAt === undefined && entry === undefined ? [call] : [],
  );
export const isPending = (truth: Truth, name: string) => pending(truth, name).length > 0;

/** Records a claim that something never happens, to be checked later. */
export function deny({ life }: Truth, sentence: string, hasHappened: (life: Truth['life']) => boolean): boolean {
  if (!hasHappened(life)) life.denied.set(sentence, hasHappened);
  return !hasHappened(life);
}

export const N = '(n\\d)';
export const L = '(n\\d(?:(?:, n\\d)*(?: and | or |, )n\\d)?)';
export const V = '(\\d+ (?:member|voter)s?)';
export const I = '(\\d+)';
export const rule = (text: string, holds: Rule[1]): Rule => [new RegExp(`^${text}$`), holds];
