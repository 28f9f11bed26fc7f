/** What each row of the tutorial says that it shows. Conditions are those of lessons (docs/lesson-reference.md). */

import type { ExhibitId } from '../../../../src/ui/core/stores/overlay.ts';
import type { PanelId } from '../../../../src/ui/core/views/viewIds.ts';

export interface Expectation {
  readonly members: number;
  /** A lesson is paused at a step. */
  readonly mode: 'playing' | 'paused' | 'lesson';
  /** Holds when the row opens. */
  readonly opens: string;
  /** A panel, the Raft log, or an exhibit. Omitted: only the cluster. */
  readonly view?: PanelId | 'log' | 'store' | 'sequence' | 'timeline' | ExhibitId;
  /** Part of the marked line of the server log, in its JSON form. */
  readonly line?: RegExp;
  /** Holds after the row's commands, or after Play. */
  readonly ends?: string;
  readonly prints?: RegExp;
  /** The virtual time that the last command, or Play, needs. Default: 0.3. */
  readonly seconds?: number;
}

const HAS_LEADER = 'leader() == n1';
const EMPTY = `${HAS_LEADER} && all(n => keys(n, '') == 0)`;
const NAMED = `${HAS_LEADER} && all(n => kv(n, name) == etcd)`;
const JOBS = "all(n => keys(n, '/cron/jobs/') == 2)";
const THREE_VERSIONS = 'kv(n1, name) == carol';
const RUNNING = `${HAS_LEADER} && count(n => true) == 3`;
const STOPPED = 'role(n1) == stopped';

type More = Partial<Expectation>;
const playing = (opens: string, more: More = {}): Expectation => ({ members: 3, mode: 'playing', opens, ...more });
const paused = (opens: string, more: More = {}): Expectation => playing(opens, { mode: 'paused', ...more });
const lesson = (opens: string, more: More = {}): Expectation => playing(opens, { mode: 'lesson', ...more });

/** By row number. */
export const EXPECTATIONS: Readonly<Record<number, Expectation>> = {
  1: lesson(EMPTY),
  2: playing(EMPTY, { view: 'store', prints: /PUT\nname\netcd\nPUT\nname\nraft\nDELETE\nname/ }),
  3: playing(NAMED, { ends: 'role(n3) == stopped && all(n => kv(n, name) == raft)', prints: /OK$/ }),
  4: playing(`${NAMED} && did(cut) == 1`, {
    ends: 'leader() == 0 && kv(n2, name) == raft',
    prints: /^OK\n.*deadline exceeded$/s,
    seconds: 6,
  }),
  5: playing("keys(n1, '/registry/pods/') == 2", {
    view: 'store',
    ends: "all(n => kv(n, '/registry/pods/default/web-1') == Running)",
    prints: /^1\nrecreating \/registry\/pods\/default\/web-1\nOK$/,
  }),
  6: playing(HAS_LEADER, { view: 'store', prints: /blog\n.*\n\/routes\/shop\n10.0.0.7:8080$/ }),
  7: playing(HAS_LEADER, { view: 'lostWrites' }),
  8: playing(HAS_LEADER, { members: 5, view: 'majorities' }),
  9: playing(EMPTY, { view: 'log', ends: 'all(n => last(n) == 3 && kv(n, name) == raft)' }),
  10: playing(EMPTY, { view: 'store', ends: 'all(n => kv(n, name) == raft)' }),
  11: playing(EMPTY, { view: 'log', ends: `${NAMED} && all(n => applied(n) == 2)` }),
  12: lesson(EMPTY),
  13: playing(EMPTY, { ends: NAMED }),
  14: playing(NAMED, { members: 5, ends: 'count(n => kv(n, name) == raft) == 3 && count(n => true) == 3', prints: /OK$/ }),
  15: lesson('count(n => true) == 4', { members: 4 }),
  16: lesson(`${HAS_LEADER} && count(n => true) == 3`),
  17: playing(`${EMPTY} && role(n2) == follower`, { ends: NAMED }),
  18: paused('last(n1) == 2 && last(n2) == 1 && last(n3) == 1 && commit(n1) == 1', { view: 'log', ends: NAMED }),
  19: paused('commit(n1) == 2 && last(n2) == 2 && last(n3) == 1', { view: 'log', ends: NAMED }),
  20: paused('applied(n1) == 2 && commit(n2) == 1 && commit(n3) == 1', { ends: NAMED }),
  21: lesson('commit(n1) == 2 && last(n2) == 2 && commit(n2) == 1'),
  22: playing('all(n => terms(n) == 11)', { members: 5, view: 'log', ends: 'all(n => terms(n) == 111)' }),
  23: lesson('last(n1) == last(n3) + 3', { view: 'log' }),
  24: lesson('leader() == n2 && term(n2) == 2 && termAt(n1, 1) == 1', { view: 'timeline' }),
  25: playing(`${NAMED} && last(n1) == 9`, { view: 'log', prints: /^"ModRevision" : 2$/ }),
  26: paused('leader() == 0 && last(n3) < last(n1) && last(n5) > last(n1)', {
    members: 7,
    view: 'log',
    ends: `${HAS_LEADER} && all(n => terms(n) == terms(n1))`,
    seconds: 3,
  }),
  27: paused('leader() == 0 && count(n => vote(n) == n2) == 2 && count(n => vote(n) == n3) == 2', {
    members: 5,
    ends: 'leader()',
    seconds: 5,
  }),
  28: lesson('leader() == 0 && commit(n1) > commit(n2)', { view: 'log' }),
  29: lesson('leader() == 0 && terms(n1) == 1111 && terms(n2) == 112 && role(n1) == preCandidate'),
  30: lesson('termAt(n1, 2) == 2 && termAt(n5, 2) == 3', { members: 5, view: 'log' }),
  31: playing(NAMED, { ends: `${STOPPED} && leader()`, prints: /name\netcd$/, seconds: 4 }),
  32: playing(`${EMPTY} && did(cut) == 1`, { ends: `${NAMED} && did(heal) == 1`, seconds: 1 }),
  33: playing(HAS_LEADER, { view: 'protocols' }),
  34: playing(HAS_LEADER, { view: 'protocols' }),
  35: playing(JOBS, { view: 'store', prints: /^\/cron\/jobs\/job10\n\n\/cron\/jobs\/job2\n$/ }),
  36: lesson(JOBS, { view: 'store' }),
  37: playing('kv(n1, seat) == free', { view: 'store', prints: /^SUCCESS\n\nOK\n\nOK\nFAILURE\n\nseat\nalice$/ }),
  38: lesson("all(n => kv(n, '/svc/a') == up)", { view: 'store' }),
  39: playing(THREE_VERSIONS, { view: 'store', prints: /^name\nbob$/ }),
  40: playing(THREE_VERSIONS, { view: 'store', prints: /^PUT\nname\nalice\nPUT\nname\nbob\nPUT\nname\ncarol$/ }),
  41: playing(EMPTY, {
    view: 'store',
    ends: EMPTY,
    prints: /^OK\nlease \w+ keepalived with TTL\(20\)\nDELETE\n\/session\n$/,
    seconds: 21,
  }),
  42: playing(RUNNING, {
    prints: /^(?:etcd-v3.5.15-linux-amd64\/etcd\w*\n){3}etcdctl version: 3.6.14\nAPI version: 3.6$/,
  }),
  43: playing(RUNNING, {
    ends: `${HAS_LEADER} && count(n => true) == 1`,
    prints: /^8e9e05c52164694d, started, n1, http:\/\/localhost:2380, http:\/\/0.0.0.0:2379, false$/,
  }),
  44: playing(NAMED, { ends: 'did(cut) == 1', prints: /http:\/\/n3:2380, http:\/\/n3:2379.*name\netcd$/s }),
  45: playing(HAS_LEADER, {
    members: 1,
    view: 'memberLog',
    line: /"heartbeat-interval":"100ms","election-timeout":"1s".*"snapshot-count":10000,/,
  }),
  46: lesson('role(n1) == follower', { members: 1, view: 'memberLog', line: /became follower at term 1/ }),
  47: playing(HAS_LEADER, {
    members: 1,
    view: 'memberLog',
    line: /"local-member-id":"8e9e05c52164694d","cluster-id":"cdf818194e3a8c32"/,
    prints: /^"ClusterID" : cdf818194e3a8c32\n"MemberID" : 8e9e05c52164694d$/,
  }),
  48: playing(HAS_LEADER, {
    members: 1,
    view: 'memberLog',
    line: /insecurely.*"0.0.0.0:2379"/,
    prints: /^Authentication Status: false/,
  }),
  49: playing(EMPTY, { view: 'store', prints: /^OK\nname\netcd\n1$/ }),
  50: playing(EMPTY, { view: 'store', ends: JOBS }),
  51: playing(JOBS, { view: 'store', prints: /^$/ }),
  52: playing(JOBS, { view: 'store', prints: /jobs2\nother\n\/cron\/jobs\/job1\n.*\n\/cron\/jobs\/job2\n.*$/ }),
  53: playing(JOBS, { view: 'store', prints: /^$/ }),
  54: playing(JOBS, { view: 'store', prints: /PUT\n\/cron\/jobs\/job2\nemail\nDELETE\n\/cron\/jobs\/job2/ }),
  55: lesson("keys(n1, '/config/') == 1", { view: 'store' }),
  56: playing(HAS_LEADER, { view: 'goProgram' }),
};
