/** Builds the run for a tutorial row, with the keys that the row needs already written. Pure. */
import { prefixEnd } from '../../../base/index.ts';
import type { RowTarget } from './rows/row.ts';

/** Virtual ms, long enough for the election and for each step to take effect. */
const FIRST_STEP = 2_050;
const STEP_INTERVAL_MS = 200;

/** Makes n1 the leader, so that a row knows which members are followers. */
const TIMEOUTS = { '1': [10], '2': [14], '3': [17], '4': [15], '5': [19] };

/** The virtual time at which the row opens, in µs. */
export function openingTimeOf(target: RowTarget): number {
  return Math.round(preparedRun(target, '').end * 1e6);
}

/** Returns JSON in the run file format (docs/formats.md). Its clients are the two console sessions. */
export function preparedRun({ scenario = {}, puts = [], fault, watches, pausedAfterMs }: RowTarget, title: string) {
  const { members = 3 } = scenario;
  const second = Math.min(2, members);
  const watch = watches && {
    client: 2,
    to: second,
    call: puts.length + 1,
    ask: { type: 'watch', key: watches, rangeEnd: prefixEnd(watches) },
    text: `watch ${watches}`,
  };
  const steps = [...puts.map((pair) => ({ put: [...pair] })), ...(fault ? [fault] : []), ...(watch ? [watch] : [])];
  const timeOf = (step: number, afterMs = 0) => (FIRST_STEP + step * STEP_INTERVAL_MS + afterMs) / 1_000;
  const end = timeOf(steps.length - 1, pausedAfterMs ?? 2 * STEP_INTERVAL_MS);
  const running = watch && { line: `watch ${watches} --prefix`, calls: [watch.call] };
  return {
    format: 'etcdscope run 2',
    title,
    scenario: { members, electionTimeouts: Object.fromEntries(Object.entries(TIMEOUTS).slice(0, members)), ...scenario },
    journal: steps.map((step, i) => ({ at: timeOf(i), ...step })),
    end,
    place: { at: end, isPlaying: pausedAfterMs === undefined },
    consoles: {
      tabs: [
        { client: 1, member: 1 },
        { client: 2, member: second, ...(running ? { running } : {}) },
      ],
    },
  };
}
