/** What a drag of the playhead does to playback. */
import { expect, it, onTestFinished } from 'vitest';
import { SECOND } from '../../../src/sim/index.ts';
import { createScrub } from '../../../src/ui/core/run/movePlayhead.ts';
import { createSceneRun } from '../inlineRun.ts';

function pressWhilePlaying() {
  const run = createSceneRun('open');
  onTestFinished(run.dispose);
  run.play();
  return { run, scrub: createScrub(run, { wake: () => undefined }, () => undefined) };
}

it.each([
  ['drop', false],
  ['cancel', true],
] as const)('after a %s, playing at live is %s', (end, isBack) => {
  const { run, scrub } = pressWhilePlaying();
  scrub.moveTo(SECOND);
  scrub[end]();
  expect(run.state()).toMatchObject({ playing: isBack, atLive: isBack, isScrubbing: false });
});

it('keeps playing if a press beyond live slips', () => {
  const { run, scrub } = pressWhilePlaying();
  scrub.moveTo(run.live() + SECOND);
  scrub.drop();
  expect(run.state().playing).toBe(true);
});

it('keeps playing if the user has pressed play before the drop', () => {
  const { run, scrub } = pressWhilePlaying();
  scrub.moveTo(SECOND);
  run.play();
  scrub.drop();
  expect(run.state().playing).toBe(true);
});
