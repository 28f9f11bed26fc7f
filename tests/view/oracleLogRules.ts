/** The oracle's rules for text that compares logs: conflicts, the fate of conflicting entries, catching up and snapshots. */
import { allVoters, areConnected, electable, type MemberState, sharedEntries, stateOf, type Truth } from './groundTruth.ts';
import { allMembers, canCommit, claimNever, I, isCommitted, L, member, members, N, type Rule, rule, top } from './oracleHelpers.ts';

/** The number of entries that a member shares with the latest leader; -1 if that leader does not reach it. */
function shared(truth: Truth, one: MemberState): number {
  const leader = top(truth);
  return leader !== undefined && areConnected(truth, leader.ordinal, one.ordinal) ? sharedEntries(truth, one, leader) : -1;
}

/** The first index at which a member and the leader hold different entries; 0 = none. */
function conflictIndex(truth: Truth, one: MemberState): number {
  const index = shared(truth, one) + 1;
  return index <= Math.min(one.last, top(truth)?.last ?? 0) ? index : 0;
}

const isBehind = (truth: Truth, one: MemberState) => shared(truth, one) >= 0 && shared(truth, one) < (top(truth)?.committed ?? 0);
const needsSnapshot = (truth: Truth, name: string) =>
  isBehind(truth, member(truth, name)) && shared(truth, member(truth, name)) + 1 < (top(truth)?.first ?? 0);
const isCompactedTo = (truth: Truth, name: string, index: string) => member(truth, name).first - 1 === Number(index);
const sendsSnapshot = ({ messages }: Truth, leader: string, name: string, index: string) =>
  messages.some(({ from, to, message }) => `n${from}` === leader && `n${to}` === name && message.snapshot?.index === Number(index));

const CATCHING_UP: readonly Rule[] = [
  rule(
    `(Learner )?${N} is catching up\\.?`,
    (truth, learner, name) =>
      isBehind(truth, member(truth, name)) && (learner === undefined || truth.learners.includes(member(truth, name).ordinal)),
  ),
  rule(
    `${N}’s log matches up to index ${I} of ${I}\\.`,
    (truth, name, has, all) =>
      shared(truth, member(truth, name)) === Number(has) && top(truth)?.last === Number(all) && !needsSnapshot(truth, name),
  ),
  rule(
    `${N} lacks committed entr(?:y|ies) ${I}(?: to ${I})?\\.`,
    (truth, name, from, to) =>
      shared(truth, member(truth, name)) + 1 === Number(from) && top(truth)?.committed === Number(to ?? from),
  ),
  rule(
    `${I} more members? (?:is|are) behind\\.`,
    (truth, more) => allMembers(truth).filter((one) => isBehind(truth, stateOf(truth, one))).length === Number(more) + 1,
  ),
  rule(`${N} needs a snapshot\\.`, needsSnapshot),
  rule(`${N} sends ${N} a snapshot at index ${I}\\.`, sendsSnapshot),
  rule(`${N} has compacted its log up to index ${I}\\.`, isCompactedTo),
  rule(
    `${N} has compacted its log up to index ${I}, so ${N} needs a snapshot\\.`,
    (truth, leader, compacted, name) => isCompactedTo(truth, leader, compacted) && needsSnapshot(truth, name),
  ),
  rule(
    `${N} has compacted its log up to index ${I}, so it sends ${N} a snapshot at index ${I}\\.`,
    (truth, leader, compacted, name, index) => isCompactedTo(truth, leader, compacted) && sendsSnapshot(truth, leader, name, index),
  ),
];

/** The members that have the entry, in their log or in their snapshot. */
function holds(truth: Truth, one: MemberState, index: number, term: number): boolean {
  return index < one.first ? isCommitted(truth, index, term) : one.termAt(index) === term;
}

const CONFLICTS: readonly Rule[] = [
  rule(`Log conflict on ${L}\\.`, (truth, some) => members(some).every((one) => conflictIndex(truth, stateOf(truth, one)) > 0)),
  rule(`${N} overwrites uncommitted entries: (.*)\\.`, (truth, leader, ranges) => {
    const claims = ranges
      .split(', on ')
      .flatMap((range) => members(range).map((one) => [stateOf(truth, one), Number(range.split(' ').at(-1))] as const));
    return (
      top(truth) === member(truth, leader) &&
      claims.every(([one, index]) => conflictIndex(truth, one) === index && !isCommitted(truth, index, one.termAt(index)))
    );
  }),
  rule(
    `At ${I}: .*, term ${I}: committed\\.(?: It will overwrite the entry on ${L}.*)?`,
    (truth, index, term, some) =>
      isCommitted(truth, Number(index), Number(term)) &&
      members(some ?? '').every((one) => ![0, Number(term)].includes(stateOf(truth, one).termAt(Number(index)))),
  ),
  rule(`At ${I}: .*, term ${I}: on ${I} disks?\\. (.*)`, (truth, at, of, disks, fate) => {
    const [index, term] = [Number(at), Number(of)];
    const onDisk = allVoters(truth).filter(
      (one) => stateOf(truth, one).onDisk >= index && holds(truth, stateOf(truth, one), index, term),
    );
    return onDisk.length === Number(disks) && isFate(truth, index, term, fate);
  }),
];

/** Checks the sentence about an entry that is not committed. */
function isFate(truth: Truth, index: number, term: number, fate: string): boolean {
  const committedTerms = truth.runHistory.committedTerms.get(index);
  if (/committed entry will overwrite it|^It will be overwritten when/.test(fate))
    return committedTerms !== undefined && committedTerms !== term;
  if (committedTerms !== undefined) return false;
  const has = (one: MemberState) => holds(truth, one, index, term);
  const leader = top(truth);
  const isLed = leader !== undefined && canCommit(truth, leader.ordinal);
  // A crash can undo an unsynced write and a message in flight can still add an entry, so the logs alone settle nothing then.
  const isSettled =
    truth.memberStates.every(({ onDisk, last }) => onDisk === last) &&
    !truth.messages.some(({ message }) => message.type === 'MsgApp') &&
    (leader === undefined || has(leader) || leader.term < term);
  const canLose = !isSettled || !electable(truth).every(has);
  const canWin = !isSettled || electable(truth).some(has);
  if (/^Every member that can be elected has it/.test(fate)) {
    const isReplaced = (runHistory: Truth['runHistory']) => (runHistory.committedTerms.get(index) ?? term) !== term;
    return electable(truth).every(has) && claimNever(truth, `entry ${index} of term ${term} is kept`, isReplaced);
  }
  if (/^No member that has it can be elected/.test(fate)) return !electable(truth).some(has);
  if (/^The next leader may keep it/.test(fate)) return canWin && canLose;
  if (!isLed || members(fate)[0] !== leader.ordinal) return false;
  return /has it and will commit it, unless/.test(fate)
    ? has(leader) && canLose
    : /’s entry will overwrite it/.test(fate) && !has(leader);
}

export const LOG_RULES: readonly Rule[] = [...CATCHING_UP, ...CONFLICTS];
