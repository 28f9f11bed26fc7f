/** The oracle's rules for text about one member: its label, its accessibility tree entry, its menu and its log row. */

import { allVoters, areConnected, isNewer, leaders, type MemberState, reachableFrom, stateOf, type Truth } from './groundTruth.ts';
import { canCommit, I, majority, member, members, N, type Rule, rule, top } from './oracleHelpers.ts';

const standing = (truth: Truth, { ordinal }: MemberState) =>
  allVoters(truth).includes(ordinal) ? undefined : truth.learners.includes(ordinal) ? 'learner' : 'removed';

/** The leader reaches it, and it lacks committed entries. */
function catchesUp(truth: Truth, { ordinal, last }: MemberState): boolean {
  const leader = top(truth);
  if (leader === undefined || ordinal === leader.ordinal || !areConnected(truth, ordinal, leader.ordinal)) return false;
  return Math.min(last, leader.matches.get(ordinal) ?? 0) < leader.committed;
}

const TREE: readonly Rule[] = [
  rule(
    `${N}, (leader|candidate|pre-candidate|follower), term ${I}, last index ${I}, commit index ${I}(?:, (learner|removed))?(, catching up)?(?:, ${I} of ${I} votes needed)?(?:, (.*))?`,
    (truth, name, role, term, last, commit, place, late, votes, needed, value) => {
      const one = member(truth, name);
      const granted = one.granted.filter((voter) => allVoters(truth).includes(voter)).length;
      return (
        [one.role, one.term, one.last, one.committed, standing(truth, one)].join() === [role, term, last, commit, place].join() &&
        (late === undefined || catchesUp(truth, one)) &&
        (votes === undefined || (granted === Number(votes) && majority(truth) === Number(needed))) &&
        (value === undefined || hasValue(one, value))
      );
    },
  ),
  rule(
    `${N}, (crashed|exited|not started), last index ${I} on disk(?:, (?:learner|removed))?`,
    (truth, name, state, last) =>
      !member(truth, name).isUp &&
      member(truth, name).last === Number(last) &&
      truth.runHistory.ran.has(member(truth, name).ordinal) === (state !== 'not started'),
  ),
  rule(`Link ${N}–${N}, cut`, (truth, a, b) => isLost(truth, a, b) && isLost(truth, b, a)),
  rule(`Link ${N}–${N}: ${N} cannot reach ${N}`, (truth, _a, _b, from, to) => isLost(truth, from, to) && !isLost(truth, to, from)),
  rule(
    `Group \\w: ((?:n\\d(?:, )?)+); ${I} voters?, quorum is ${I}, (can commit|can elect a leader|cannot commit)`,
    (truth, some, reached, needed, can) => {
      const votes = members(some).map(
        (one) => reachableFrom(truth, one).filter((other) => allVoters(truth).includes(other)).length,
      );
      const isAble = members(some).some(
        (one) => (allVoters(truth).includes(one) || stateOf(truth, one).role === 'leader') && canCommit(truth, one),
      );
      const most = Math.min(Math.max(...votes), majority(truth));
      const leader = top(truth)?.ordinal ?? 0;
      const power = !isAble
        ? 'cannot commit'
        : members(some).includes(leader) && canCommit(truth, leader)
          ? 'can commit'
          : 'can elect a leader';
      return [most, majority(truth), power].join() === [reached, needed, can].join();
    },
  ),
];

const isLost = (truth: Truth, from: string, to: string) => truth.isCut(member(truth, from).ordinal, member(truth, to).ordinal);

function hasValue(one: MemberState, wording: string): boolean {
  const [key = '', value] = wording.split(' is ');
  return one.valueOf(key.replace(' not set', '')) === value;
}

const isCampaigning = ({ isUp, role }: MemberState) => isUp && (role === 'candidate' || role === 'pre-candidate');

/** The label next to a member. */
const WORDS: readonly Rule[] = [
  rule(
    `${N}: (leader|candidate|pre-candidate)`,
    (truth, name, role) => member(truth, name).role === role && member(truth, name).isUp,
  ),
  rule(
    `${N}: stale leader`,
    (truth, name) => member(truth, name).role === 'leader' && member(truth, name).term < (top(truth)?.term ?? 0),
  ),
  rule(`${N}: (learner|removed)`, (truth, name, place) => standing(truth, member(truth, name)) === place),
  rule(`${N}: catching up`, (truth, name) => catchesUp(truth, member(truth, name))),
  rule(`${N}: voted ${N}`, (truth, name, other) => member(truth, name).vote === member(truth, other).ordinal),
  rule(`${N}: (?:rejected|ignored) ${N}`, (truth, name, other) => {
    const { role, granted } = member(truth, other);
    const { leader, term } = member(truth, name);
    // A member that follows a leader elected since then is done with that vote.
    if (leader !== 0 && (truth.runHistory.led.get(term) ?? 0) > (truth.runHistory.asked.get(member(truth, other).ordinal) ?? 0))
      return false;
    // So is one that has since voted for another candidate, or heard of a newer term.
    const isOver = truth.memberStates.some(
      (one) =>
        one.ordinal !== member(truth, other).ordinal &&
        isCampaigning(one) &&
        (one.granted.includes(member(truth, name).ordinal) ||
          // A member that has adopted a candidate's term has heard from it.
          (one.role === 'candidate' && one.term > member(truth, other).term && member(truth, name).term === one.term)),
    );
    if (isOver) return false;
    return role === 'follower' || !granted.includes(member(truth, name).ordinal); // its response may still be in flight
  }),
];

/** A member accepts a membership change once this many voters, including itself, have been connected to it for five seconds. */
function acceptsChange(truth: Truth, { ordinal, connected }: MemberState, verb: string, changed: number, at: number): boolean {
  const { voters, now } = truth;
  // A new connection takes a round trip. If a process ended behind a cut, only its own side knows of the new connection.
  const since = (voter: number) => {
    const [here, there] = [connected.get(voter), stateOf(truth, voter).connected.get(ordinal)];
    const isComing = areConnected(truth, ordinal, voter);
    // A connection to a process that has ended, even one that has restarted behind a cut, is about to be dropped.
    if (!stateOf(truth, voter).isUp || (!isComing && there === undefined)) return at;
    return here === undefined ? (isComing ? now : at) : isComing ? Math.max(here, there ?? now) : here;
  };
  const staying = verb.startsWith('Replace') ? voters.filter((voter) => voter !== changed) : voters;
  const healthy = staying.filter((voter) => voter === ordinal || since(voter) + 5_000_000 <= at).length;
  if (verb.startsWith('Replace')) return 2 * healthy > voters.length;
  if (verb.startsWith('Add')) return 2 * healthy > voters.length + 1;
  return 2 * (healthy - 1) > voters.length - 1;
}

/** Text about its menu actions. */
const MENU: readonly Rule[] = [
  rule(
    `${N}, (Add|Remove|Replace).*: Available from (\\d+):([\\d.]+), 5 s after the members connected`,
    (truth, name, verb, minutes, seconds) => {
      const at = (60 * Number(minutes) + Number(seconds)) * 1e6;
      const hasSyncTime = (time: number) =>
        reachableFrom(truth, top(truth)?.ordinal ?? 1).some((one) =>
          acceptsChange(truth, stateOf(truth, one), verb, member(truth, name).ordinal, time),
        );
      return at > truth.now && !hasSyncTime(truth.now - 50_000) && hasSyncTime(at + 50_000);
    },
  ),
  rule(`${N}, Pause n\\d: Freezes the process \\(kill -STOP\\)`, (truth, name) => member(truth, name).isUp),
  rule(`${N}, Shut down n\\d: SIGTERM(: it transfers leadership first)?`, (truth, name, transfers) => {
    const one = member(truth, name);
    return one.isUp && (transfers !== undefined) === (leaders(truth).includes(one) && allVoters(truth).length > 1);
  }),
  rule(`${N}, .*: There is no leader`, (truth) => leaders(truth).length === 0),
  rule(`${N}, .*: ${N} is not running`, (truth, _name, other) => !member(truth, other).isUp),
  rule(
    `${N}, .*: ${N} cannot reach ${N}`,
    (truth, _name, from, to) => !areConnected(truth, member(truth, from).ordinal, member(truth, to).ordinal),
  ),
  rule(`${N}, .*: ${N} is still catching up`, (truth, _name, late) => {
    const leader = top(truth);
    return leader !== undefined && (leader.matches.get(member(truth, late).ordinal) ?? 0) < 0.9 * leader.last;
  }),
  rule(`${N}, (?:Replace|Add a learner|Add a voter).*: The limit is nine members`, ({ memberStates }) => memberStates.length === 9),
  rule(`${N}, .*: It is the only voter`, (truth) => allVoters(truth).length === 1),
  rule(`${N}, Trigger election timeout: Members that get ${N}’s heartbeats will ignore it`, (truth, name, leader) => {
    const [one, heard] = [member(truth, name), member(truth, leader)];
    const others = allVoters(truth).filter((other) => other !== one.ordinal && areConnected(truth, one.ordinal, other));
    return others.every((other) => stateOf(truth, other).leader === heard.ordinal && !truth.isCut(heard.ordinal, other));
  }),
  rule(
    `${N}, Force a split vote …: Each votes for itself, so none gets ${I} votes\\.`,
    (truth, _name, needed) => majority(truth) === Number(needed),
  ),
  rule(`${N}, Force a split vote …: ${N}’s log is more up-to-date, so it may win\\.`, (truth, _name, newest) =>
    truth.memberStates.some((other) => other.isUp && isNewer(member(truth, newest), other)),
  ),
];

/** The cells of its row in the log. */
const CELLS: readonly Rule[] = [
  rule(
    `.+ · term ${I} · index ${I} · (in memory|persisted|committed|applied) on ${N}(?:, not yet persisted)?(?: · revision \\d+| · no key changed)?(?: · will be overwritten by the committed entry of term ${I})?`,
    ({ memberStates, runHistory }, term, at, fill, name, by) => {
      const index = Number(at);
      const one = memberStates[Number(name.slice(1)) - 1];
      if (one === undefined || one.termAt(index) !== Number(term)) return false;
      const committedTerms = runHistory.committedTerms.get(index);
      const isReplaced = committedTerms !== undefined && committedTerms !== Number(term);
      if (isReplaced ? committedTerms !== Number(by) : by !== undefined) return false;
      if (fill === 'applied') return one.applied >= index;
      if (fill === 'committed') return one.committed >= index && one.applied < index;
      return one.committed < index && (fill === 'persisted') === one.onDisk >= index;
    },
  ),
  rule(`${N} has no entry ${I} yet`, (truth, name, index) => member(truth, name).last < Number(index)),
  rule(
    `${N} has compacted its log up to index ${I}: entry ${I} is covered by a snapshot`,
    (truth, name, to, index) => Number(index) <= Number(to) && member(truth, name).last >= Number(to),
  ),
];

export const MEMBER_RULES: readonly Rule[] = [...TREE, ...WORDS, ...MENU, ...CELLS];
