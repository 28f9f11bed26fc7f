/**
 * Shutdown, wipe and the start flags end as they do in the recording of a real etcd (`tests/recorded/lifecycle`).
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { StopReason } from '../../../src/sim/index.ts';
import { CASES, type Observation, playCase } from './playCase.ts';

type Recorded = Omit<Observation, 'exit'> & { readonly exit?: number | string };
const RECORDED: Record<string, Recorded[][]> = JSON.parse(
  readFileSync(new URL('../../recorded/lifecycle/recorded.json', import.meta.url), 'utf8'),
);

/** The exit statuses or signals of a real process. A removed member exits with 0 or 1, depending on a race in etcd. */
const STATUSES: Record<StopReason, readonly (number | string)[]> = {
  crash: ['SIGKILL'],
  threw: [],
  removed: [0, 1],
  shutdown: ['SIGTERM'],
  panic: [2],
  alreadyBootstrapped: [1],
  noPeers: [1],
  notListed: [1],
};

test.each(Object.entries(CASES))('%s', (name, steps) => {
  const { observations: looks, released } = playCase(steps);
  const expected = RECORDED[name]?.map((observations) =>
    observations.map(({ exit, ...rest }) => ({
      ...rest,
      // Of a boot that panics, only the panic is logged here.
      lines: rest.lines.at(-1) === 'panic: removed all voters' ? rest.lines.slice(-1) : rest.lines,
      exit: exit === undefined ? undefined : expect.arrayContaining([exit]),
    })),
  );
  expect(looks.map((observations) => observations.map((ours) => ({ ...ours, exit: ours.exit && STATUSES[ours.exit] })))).toEqual(
    expected,
  );
  expect(released.flatMap(({ thrown }) => thrown)).toEqual([]);
});
