/** What each row of the tutorial says that it shows. Conditions are those of lessons (docs/lesson-reference.md). */

import type { PanelId } from '../../../../src/ui/core/views/viewIds.ts';

export interface Expectation {
  readonly members: number;
  readonly mode: 'playing' | 'paused';
  /** Holds when the row opens. */
  readonly opens: string;
  /** Omitted: only the cluster. */
  readonly view?: PanelId | 'log' | 'store';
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
const STOPPED = 'role(n1) == stopped';

type More = Partial<Expectation>;
const playing = (opens: string, more: More = {}): Expectation => ({ members: 3, mode: 'playing', opens, ...more });
const paused = (opens: string, more: More = {}): Expectation => playing(opens, { mode: 'paused', ...more });
const single = (more: More): Expectation => playing(HAS_LEADER, { members: 1, ...more });

/** By the row's first id. */
export const EXPECTATIONS: Readonly<Record<number, Expectation>> = {
  1: playing(EMPTY, { ends: NAMED, prints: /^OK\nname\netcd$/ }),
  2: playing(EMPTY, { prints: /PUT\nname\netcd\nDELETE\nname/ }),
  3: playing(NAMED, { ends: 'role(n3) == stopped && all(n => kv(n, name) == raft)', prints: /OK$/ }),
  4: playing(`${NAMED} && did(cut) == 1`, {
    ends: 'leader() == 0 && kv(n2, name) == raft',
    prints: /^OK\n.*deadline exceeded$/s,
    seconds: 6,
  }),
  5: playing(HAS_LEADER, { prints: /DELETE\n\S+web\n\nPUT\n\S+web\nRunning$/ }),
  6: playing(HAS_LEADER, { prints: /blog\n.*\n\/routes\/shop\n10.0.0.7$/ }),
  7: playing(HAS_LEADER),
  8: playing(HAS_LEADER, { members: 5 }),
  9: playing(EMPTY, { view: 'log', ends: 'all(n => last(n) == 3 && kv(n, name) == raft)' }),
  12: playing(EMPTY, { view: 'log', ends: `${NAMED} && all(n => applied(n) == 2)` }),
  13: playing(EMPTY, { ends: NAMED }),
  14: playing(NAMED, { members: 5, ends: 'count(n => kv(n, name) == raft) == 3 && count(n => true) == 3', prints: /OK$/ }),
  17: playing(`${EMPTY} && role(n2) == follower`, { ends: NAMED }),
  18: paused('last(n1) == 2 && last(n2) == 1 && last(n3) == 1 && commit(n1) == 1', { view: 'log', ends: NAMED }),
  19: paused('commit(n1) == 2 && last(n2) == 2 && last(n3) == 1', { view: 'log', ends: NAMED }),
  20: paused('applied(n1) == 2 && commit(n2) == 1 && commit(n3) == 1', { ends: NAMED }),
  22: playing('all(n => terms(n) == 11)', { members: 5, view: 'log', ends: 'all(n => terms(n) == 111)' }),
  23: playing(`${EMPTY} && did(cut) == 1`, { view: 'log', ends: NAMED, seconds: 1 }),
  24: playing(`${HAS_LEADER} && term(n1) == 1`, { ends: `${STOPPED} && leader() && term(n2) > 1`, seconds: 4 }),
  25: playing('last(n1) == 8', { view: 'log', ends: `${NAMED} && last(n1) == 9` }),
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
  28: playing(EMPTY, { view: 'log', ends: 'leader() == n2 && kv(n3, name) == etcd', seconds: 5 }),
  30: paused(EMPTY, {
    view: 'log',
    ends: "leader() != n1 && all(n => terms(n) == 12 && keys(n, '') == 0)",
    prints: /deadline exceeded/,
  }),
  31: playing(NAMED, { ends: `${STOPPED} && leader()`, prints: /name\netcd$/, seconds: 4 }),
  33: playing(HAS_LEADER),
  35: playing(JOBS, { prints: /^\S+job10\nbackup\n\S+job2\nreport$/ }),
  37: playing(HAS_LEADER),
  38: playing(EMPTY, { ends: EMPTY, prints: /\nOK\nlease \w+ keepalived with TTL\(30\)$/, seconds: 31 }),
  39: playing(EMPTY, { view: 'store', prints: /^OK\nOK\nname\nalice$/ }),
  40: playing(THREE_VERSIONS, { prints: /^PUT\nname\nbob\nPUT\nname\ncarol$/ }),
  42: single({ prints: /^(?:etcd-v3.5.15-linux-amd64\/etcd\w*\n?){3}$/ }),
  43: single({ prints: /etcdutl\n\[1\] \d+$/ }),
  44: single({ prints: /\n8e9e05c52164694d, started, n1, http:\/\/localhost:2380, http:\/\/0.0.0.0:2379, false$/ }),
  45: single({ view: 'memberLog', line: /"heartbeat-interval":"100ms","election-timeout":"1s".*"snapshot-count":10000,/ }),
  46: single({ view: 'memberLog', line: /became leader at term 2/ }),
  47: single({ view: 'memberLog', line: /"local-member-id":"8e9e05c52164694d","cluster-id":"cdf818194e3a8c32"/ }),
  48: single({ view: 'memberLog', line: /insecurely.*"0.0.0.0:2379"/ }),
  49: single({ prints: /\nOK\nname\netcd\n1$/ }),
  50: single({ prints: /OK\nOK\n\S+job1\n\{...job1\}\n\S+job2\n\{...job2\}$/ }),
  53: single({ prints: /^etcd-v3.*PUT\n\S+job2\n\{111\}\nDELETE\n\S+job2/s }),
  56: playing(HAS_LEADER),
};
