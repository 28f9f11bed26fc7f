/** Builds the run for a tutorial row, with the keys that the row needs already written. Pure. */
import { prefixEnd } from '../../../base/index.ts';
import type { PageTarget } from './rowTarget.ts';

/** Virtual seconds, long enough for the election and for each put to be applied. */
const FIRST_PUT = 2;
const BETWEEN = 0.2;
const AFTER = 0.4;

/** Makes n1 the leader, so that a row knows which members are followers. */
const TIMEOUTS = { '1': [10], '2': [14], '3': [17], '4': [15], '5': [19] };

/** Returns JSON in the run file format (docs/run-format.md). Its clients are the two console sessions. */
export function preparedRun(
  { members = 3, puts = [], watches, isSecond = false, asksFollower = false }: PageTarget,
  title: string,
) {
  const entries = puts.map((pair, i) => ({ at: inTenths(FIRST_PUT + i * BETWEEN), put: [...pair] }));
  const end = inTenths(FIRST_PUT + puts.length * BETWEEN + AFTER);
  const second = Math.min(2, members);
  const watch = watches && {
    at: inTenths(end - AFTER),
    client: 2,
    to: second,
    call: puts.length + 1,
    ask: { type: 'watch', key: watches, rangeEnd: prefixEnd(watches) },
    text: `watch ${watches}`,
  };
  const running = watch && { line: `watch ${watches} --prefix`, calls: [watch.call] };
  return {
    format: 'etcdscope run 1',
    title,
    scenario: { members, electionTimeouts: Object.fromEntries(Object.entries(TIMEOUTS).slice(0, members)) },
    journal: [...entries, ...(watch ? [watch] : [])],
    end,
    place: { at: end, isPlaying: true },
    consoles: {
      tabs: [
        { client: 1, member: asksFollower ? members : 1 },
        { client: 2, member: second, ...(running ? { running } : {}) },
      ],
      front: isSecond ? 1 : 0,
    },
  };
}

/** Rounds away floating-point error. */
function inTenths(seconds: number): number {
  return Math.round(seconds * 10) / 10;
}
