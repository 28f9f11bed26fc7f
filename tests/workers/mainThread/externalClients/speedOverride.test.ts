// While external clients are connected a run plays in real time, unless the user has chosen another speed.
import { expect, test } from 'vitest';
import { createSpeedOverride } from '../../../../src/workers/mainThread/externalClients/speedOverride.ts';
import type { Pace } from '../../../../src/workers/mainThread/runInterface.ts';

function runAt(first: Pace) {
  let pace = first;
  return {
    state: () => ({ pace }),
    setPace(next: Pace) {
      pace = next;
    },
  };
}

test('switches to real time while a client is connected, and back when it has gone', () => {
  const run = runAt('auto');
  const pace = createSpeedOverride(run, undefined);
  pace.begin();
  expect([run.state().pace, pace.chosen()]).toEqual([1, undefined]);
  pace.end();
  expect([run.state().pace, pace.chosen()]).toEqual(['auto', undefined]);
});

test('a subscriber does not mistake the reset after a disconnect for the user’s choice', () => {
  const run = runAt('auto');
  const pace = createSpeedOverride({ ...run, setPace: (next) => [run.setPace(next), pace.chosen()] }, undefined);
  pace.begin();
  pace.end();
  pace.begin();
  expect([run.state().pace, pace.chosen()]).toEqual([1, undefined]);
});

test.each(['button', 'menu'])(
  'automatic speed chosen with the %s persists for the next client, until the user turns it off',
  (by) => {
    const run = runAt('auto');
    const pace = createSpeedOverride(run, undefined);
    pace.begin();
    if (by === 'button') pace.watch(true);
    else run.setPace('auto');
    pace.end();
    pace.begin();
    expect([run.state().pace, pace.chosen()]).toEqual(['auto', 'auto']);
    pace.watch(false);
    expect([run.state().pace, pace.chosen()]).toEqual([1, undefined]);
  },
);

test.each<Pace>([0.1, 1, 'auto'])('%s, chosen by hand, is there after a reload while a program is connected', (chosen) => {
  const before = runAt('auto');
  const pace = createSpeedOverride(before, undefined);
  pace.begin();
  pace.watch(true);
  before.setPace(chosen);
  const run = runAt('auto');
  createSpeedOverride(run, pace.chosen()).begin();
  expect(run.state().pace).toBe(chosen);
});
