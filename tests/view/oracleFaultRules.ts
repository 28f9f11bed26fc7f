/** The oracle's rules for the headline under message, disk and clock faults, pauses, graceful shutdowns and isolated clients. */
import { durationText } from '../../src/base/index.ts';
import type { MessageRule } from '../../src/sim/index.ts';
import { allVoters, areConnected, isMajority, leaders, type MemberState, stateOf, type Truth } from './groundTruth.ts';
import { I, L, member, members, N, type Rule, rule, top } from './oracleHelpers.ts';

const DURATION = '([\\d.]+\u00a0m?s)';

/** Whether a rule lets no message of this type through. */
const isBlocked = ({ rules }: Truth, message: string, from: number, to: number) =>
  rules.some(
    (one) =>
      (one.type === 'loss' ? one.percent === 100 : (one.type === 'drop' || one.type === 'hold') && one.message === message) &&
      one.links.some(([a, b]) => a === from && b === to),
  );

/** A majority gets the leader's entries, and the leader gets their acks. */
export function canReplicate(truth: Truth, leader: number): boolean {
  const acks = (one: number) =>
    areConnected(truth, leader, one) && !isBlocked(truth, 'MsgApp', leader, one) && !isBlocked(truth, 'MsgAppResp', one, leader);
  return isMajority(truth, allVoters(truth).filter(acks));
}

function effectOf(one: MessageRule): string {
  if (one.type === 'reorder') return `reordering messages by up to ${one.delay / 1000}\u00a0ms`;
  if ('percent' in one) return `${one.type === 'loss' ? 'losing' : 'duplicating'} ${one.percent}% of the messages`;
  return `${{ dropNext: 'dropping the next', drop: 'dropping every', hold: 'holding every' }[one.type]} ${one.message}`;
}

function isScope({ links }: MessageRule, words: string): boolean {
  const named = members(words);
  if (words === 'several links') return links.length > 1;
  if (words.includes('→')) return links.join() === named.join();
  return links.length > 1 && links.every((link) => named.every((one) => link.includes(one)));
}

const rulesNamed = ({ rules }: Truth, effect: string, scope: string) =>
  rules.filter((one) => effectOf(one).toLowerCase() === effect.toLowerCase() && isScope(one, scope));

const NETWORK: readonly Rule[] = [
  rule('The network is unreliable\\.', ({ rules }) => rules.length > 0),
  rule(
    `((?:Dropping|Holding|Losing|Duplicating|Reordering) .+) on (.+?)(?:, and ${I} more faults?)?\\.`,
    (truth, effect, scope, more) => rulesNamed(truth, effect, scope).length > 0 && truth.rules.length === 1 + Number(more ?? 0),
  ),
  rule(
    'No progress, because the network is ((?:dropping every|holding every|losing 100%) .+) on (.+)\\.',
    (truth, effect, scope) => rulesNamed(truth, effect, scope).length > 0,
  ),
  rule(`${N} is behind\\.`, (truth, name) => {
    const [one, leader] = [member(truth, name), top(truth)];
    return leader !== undefined && (one.last < leader.committed || one.termAt(leader.committed) < leader.termAt(leader.committed));
  }),
];

const hasSyncTime = ({ syncTime }: MemberState, words: string) => syncTime !== undefined && durationText(syncTime) === words;
const isStalled = (truth: Truth, name: string) => member(truth, name).syncTime === Number.POSITIVE_INFINITY;
const isVoter = (truth: Truth, name: string) => allVoters(truth).includes(member(truth, name).ordinal);

const DISKS: readonly Rule[] = [
  rule(`${L} (?:is|are) blocked in fsync\\.`, (truth, some) => members(some).every((one) => stateOf(truth, one).isInSync)),
  rule(
    `Leader ${N} is blocked in fsync\\.|${N} sends no heartbeats and applies nothing until its write is on disk\\.`,
    (truth, name, also) => {
      const { role, isInSync } = member(truth, name ?? also);
      return role === 'leader' && isInSync && leaders(truth).length === 0;
    },
  ),
  rule(`${L} waits? for (?:fsync|an fsync of ${DURATION}|(a stalled) fsync)\\.`, (truth, some, time, stalled) =>
    members(some).every(
      (one) =>
        stateOf(truth, one).isInSync &&
        (time === undefined || hasSyncTime(stateOf(truth, one), time)) &&
        (stalled === undefined || isStalled(truth, `n${one}`)),
    ),
  ),
  rule('Until it returns, etcd sends no Raft messages and applies nothing\\.', ({ memberStates }) =>
    memberStates.some((one) => one.isInSync),
  ),
  rule(
    `${N}’s disk is (stalled|slow)\\.`,
    (truth, name, state) => member(truth, name).syncTime !== undefined && isStalled(truth, name) === (state === 'stalled'),
  ),
  rule(
    `Each fsync takes ${DURATION}, and ${N} counts towards a commit only afterwards\\.`,
    (truth, time, name) => hasSyncTime(member(truth, name), time) && isVoter(truth, name),
  ),
  rule(
    `${N} works normally until its next write, whose fsync will not return\\.`,
    (truth, name) => isStalled(truth, name) && member(truth, name).isActive,
  ),
  rule(
    `${N}’s fsync does not return, so it does not count towards any commit\\.`,
    (truth, name) => isStalled(truth, name) && member(truth, name).onDisk < member(truth, name).last,
  ),
];

/** A duration on a member's clock, in virtual time and rounded to a millisecond. */
const scaled = (truth: Truth, name: string, ms: number) => Math.round(ms / member(truth, name).clockRate) * 1000;

const CLOCKS: readonly Rule[] = [
  rule(
    `${N}’s clock runs (fast|slow)\\.`,
    (truth, name, speed) => Math.sign(member(truth, name).clockRate - 1) === (speed === 'fast' ? 1 : -1),
  ),
  rule(`${N}’s clock is ${DURATION} (ahead|behind)\\.`, (truth, name, error, side) => {
    const { wallClockError } = member(truth, name);
    return durationText(Math.abs(wallClockError)) === error && wallClockError > 0 === (side === 'ahead');
  }),
  rule(`It sends a heartbeat every ${DURATION}, and expires leases too (early|late)\\.`, (truth, interval, side) => {
    const name = `n${top(truth)?.ordinal}`;
    return durationText(scaled(truth, name, 100)) === interval && member(truth, name).clockRate > 1 === (side === 'early');
  }),
  rule(
    `${N}’s election timeout is now ${DURATION} to ${DURATION}\\.`,
    (truth, name, from, to) =>
      durationText(scaled(truth, name, 1000)) === from && durationText(2 * scaled(truth, name, 1000)) === to,
  ),
  rule('Log timestamps are wrong\\.', ({ memberStates }) => memberStates.some(({ wallClockError }) => wallClockError !== 0)),
  rule(
    'Raft’s safety does not depend on clocks\\.|Timers and leases use the monotonic clock, so they are unaffected\\.',
    () => true,
  ),
];

/** The clients of the open calls that have no log entry. */
const waitingClients = ({ runHistory }: Truth) =>
  [...runHistory.calls.values()]
    .filter(({ endedAt, entry }) => endedAt === undefined && entry === undefined)
    .map(({ client }) => client);

const PROCESSES: readonly Rule[] = [
  rule('The client is (?:(cut off) from all members|waiting to reconnect)\\.', (truth, cut) =>
    waitingClients(truth).some((client) => truth.isolatedClients.has(client) === (cut !== undefined)),
  ),
  rule(`${L} (?:is|are) paused(?:, so it cannot respond)?\\.`, (truth, some) =>
    members(some).every((one) => stateOf(truth, one).isPaused),
  ),
  rule(`Leader ${N} is paused\\.`, (truth, name) => member(truth, name).isPaused && member(truth, name).role === 'leader'),
  rule(`${N} is shutting down\\.`, (truth, name) => member(truth, name).isShuttingDown),
  rule(
    'After SIGTERM it refuses new clients, waits for open requests and watches, (transfers leadership )?and exits\\.',
    (truth, transfers) =>
      truth.memberStates.some(
        (one) => one.isShuttingDown && (one === top(truth) && allVoters(truth).length > 1) === (transfers !== undefined),
      ),
  ),
];

export const FAULT_RULES: readonly Rule[] = [...NETWORK, ...DISKS, ...CLOCKS, ...PROCESSES];
