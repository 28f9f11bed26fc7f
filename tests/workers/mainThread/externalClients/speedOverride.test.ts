// While external clients are connected a run plays in real time, unless the user has chosen another speed.
import { expect, test } from 'vitest';
import { createSpeedOverride } from '../../../../src/workers/mainThread/externalClients/speedOverride.ts';
import type { Speed } from '../../../../src/workers/mainThread/runInterface.ts';

function runAt(first: Speed) {
  let speed = first;
  return {
    state: () => ({ speed }),
    setSpeed(next: Speed) {
      speed = next;
    },
  };
}

test('switches to real time while a client is connected, and back when it has gone', () => {
  const run = runAt('auto');
  const speed = createSpeedOverride(run, undefined);
  speed.begin();
  expect([run.state().speed, speed.chosen()]).toEqual([1, undefined]);
  speed.end();
  expect([run.state().speed, speed.chosen()]).toEqual(['auto', undefined]);
});

test('a subscriber does not mistake the reset after a disconnect for the user’s choice', () => {
  const run = runAt('auto');
  const speed = createSpeedOverride({ ...run, setSpeed: (next) => [run.setSpeed(next), speed.chosen()] }, undefined);
  speed.begin();
  speed.end();
  speed.begin();
  expect([run.state().speed, speed.chosen()]).toEqual([1, undefined]);
});

test.each(['button', 'menu'])(
  'automatic speed chosen with the %s persists for the next client, until the user turns it off',
  (trigger) => {
    const run = runAt('auto');
    const speed = createSpeedOverride(run, undefined);
    speed.begin();
    if (trigger === 'button') speed.setSlowMotion(true);
    else run.setSpeed('auto');
    speed.end();
    speed.begin();
    expect([run.state().speed, speed.chosen()]).toEqual(['auto', 'auto']);
    speed.setSlowMotion(false);
    expect([run.state().speed, speed.chosen()]).toEqual([1, undefined]);
  },
);

test.each<Speed>([0.1, 1, 'auto'])('%s, chosen by hand, is there after a reload while a program is connected', (chosen) => {
  const before = runAt('auto');
  const speed = createSpeedOverride(before, undefined);
  speed.begin();
  speed.setSlowMotion(true);
  before.setSpeed(chosen);
  const run = runAt('auto');
  createSpeedOverride(run, speed.chosen()).begin();
  expect(run.state().speed).toBe(chosen);
});
