/** The oracle's rules for the caption of a log repair, checked against the real rejections and the leader's progress. */
import type { Truth } from './groundTruth.ts';
import { I, member, N, type Rule, rule } from './oracleHelpers.ts';

/** The leader's real progress for a follower. */
function progressOf(truth: Truth, leader: string, follower: string) {
  const [host, peer] = [leader, follower].map((name) => truth.hosts.get(member(truth, name).ordinal));
  // A stopped follower has no host, but its rejections carry its id.
  const id = peer?.member.config.id ?? rejectionsOf(truth, leader, follower)[0]?.from;
  return host?.member.raft.tracker.progress.find((progress) => progress.id === id);
}

const rejectionsOf = (truth: Truth, leader: string, follower: string) =>
  [...truth.runHistory.rejections.values()]
    .filter(
      ({ from, to, message }) => `n${from}` === follower && `n${to}` === leader && message.term === member(truth, leader).term,
    )
    .map(({ message }) => message);

export const REPAIR_RULES: readonly Rule[] = [
  rule(
    `At ${N}: ${N} rejected prevLogIndex ${I}: it has (?:no such entry|term ${I} there, n\\d has ${I})\\. Its hint is its last entry that could match: index ${I}, term ${I}\\.`,
    (truth, leader, follower, index, own, term, hint, hintTerm) => {
      if (term !== undefined && (own === term || ![0, Number(term)].includes(member(truth, leader).termAt(Number(index)))))
        return false;
      // A rejection that was lost, or has arrived between two samples, was never seen.
      const seen = rejectionsOf(truth, leader, follower).findLast((message) => message.index === Number(index));
      return seen === undefined
        ? Number(hint) < Number(index)
        : seen.rejectHint === Number(hint) && seen.logTerm === Number(hintTerm);
    },
  ),
  rule(
    `At ${N}: n\\d lowers ${N}’s nextIndex from ${I} to ${I}(?: and retries\\. Here the hint saves nothing.*|: etcd jumps (?:to just after the hint’s index, ${I}|over all entries newer than the hint’s term, ${I})\\. The paper would decrement it to ${I}\\.)`,
    (truth, leader, follower, from, to, hint, hintTerm, paper) => {
      if (progressOf(truth, leader, follower)?.nextIndex !== Number(to) || Number(paper ?? to) !== Number(from) - 1) return false;
      const seen = rejectionsOf(truth, leader, follower).findLast((message) => message.index === Number(from) - 1);
      if (hint !== undefined) return Number(to) === Number(hint) + 1 && (seen?.rejectHint ?? Number(hint)) === Number(hint);
      if (hintTerm === undefined) return true;
      const { termAt } = member(truth, leader);
      const isBoundary =
        termAt(Number(to) - 1) <= Number(hintTerm) && (termAt(Number(to)) || Number.POSITIVE_INFINITY) > Number(hintTerm);
      return isBoundary && (seen?.logTerm ?? Number(hintTerm)) === Number(hintTerm);
    },
  ),
  rule(
    `At ${N}: n\\d was sending to ${N} without waiting for acks\\. It resets nextIndex from ${I} to matchIndex \\+ 1 = ${I} and retries\\.`,
    (truth, leader, follower, _from, to) => {
      const progress = progressOf(truth, leader, follower);
      return progress?.nextIndex === Number(to) && progress.matchIndex === Number(to) - 1;
    },
  ),
  rule(
    `At ${N}: ${N} accepted after ${I} retr(?:y|ies): its matchIndex is now ${I}\\.(?: Decrementing by one would have taken ${I}\\.)?`,
    (truth, leader, follower, retries, match, paper) =>
      member(truth, leader).matches.get(member(truth, follower).ordinal) === Number(match) &&
      Number(paper ?? Number.POSITIVE_INFINITY) > Number(retries),
  ),
];
