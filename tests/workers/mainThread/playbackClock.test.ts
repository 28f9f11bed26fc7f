/**
 * The playback clock brakes immediately, accelerates smoothly, skips no election deadline, and counts a hidden tab as one short
 * frame.
 */
import { describe, expect, it } from 'vitest';
import { createFrameBuilder, createRecording, type Frame } from '../../../src/view/index.ts';
import {
  brake,
  clampToDeadline,
  createClock,
  displayFactor,
  followLine,
  frameBudget,
  resetFrameTiming,
} from '../../../src/workers/mainThread/playbackClock.ts';

const base = createFrameBuilder(createRecording(3), ['n1', 'n2', 'n3']).frame;
const member = { ...base.members[0], health: 'up', role: 'follower', leader: 1, timerAt: 5_000_000 } as Frame['members'][number];

/** All members hear n1: gear 'idle'. */
const idle: Frame = {
  ...base,
  time: 4_000_000,
  members: [
    { ...member, ordinal: 1, role: 'leader', timerAt: 0 },
    { ...member, ordinal: 2 },
    { ...member, ordinal: 3 },
  ],
};
/** No leader: gear 'wait'. */
const waiting: Frame = { ...idle, members: idle.members.map((other) => ({ ...other, role: 'follower', leader: 0 })) };
/** A vote request is in flight: gear 'decide'. */
const flight = {
  id: 1,
  kind: 'vote',
  from: 2,
  to: 1,
  term: 2,
  index: 0,
  count: 0,
  sentAt: 0,
  arrivesAt: 9e9,
  lostAt: undefined,
  carriesRead: false,
} as const;
const withMessage: Frame = { ...waiting, flights: [flight] };

describe('the clock', () => {
  it('brakes within one frame, and accelerates over several', () => {
    const clock = createClock();
    frameBudget(clock, 0, waiting);
    for (let ms = 16; ms < 2_000; ms += 16) frameBudget(clock, ms, waiting);
    expect(clock.factor).toBe(1);
    expect(frameBudget(clock, 2_000, withMessage)).toBe(320); // 16 ms at 1/50
    expect(clock.factor).toBe(1 / 50);
    frameBudget(clock, 2_016, idle);
    expect(clock.factor).toBeGreaterThan(1 / 50);
    expect(clock.factor).toBeLessThan(1 / 20);
  });

  it('counts no time twice when a frame’s timestamp is earlier than the last call', () => {
    const clock = createClock();
    clock.speed = 1;
    const budgets = [100, 112, 108, 116].map((ms) => frameBudget(clock, ms, idle));
    expect(budgets).toEqual([0, 12_000, 0, 4_000]);
  });

  it('loses no microsecond to rounding', () => {
    const clock = createClock();
    clock.speed = 1 / 1000;
    frameBudget(clock, 0, idle);
    let total = 0;
    for (let frame = 1; frame <= 600; frame++) total += frameBudget(clock, frame * 16.7, idle);
    expect(total).toBe(Math.floor((600 * 16.7 * 1_000) / 1_000));
  });

  it('counts a frame after a hidden tab as 100 ms, and one after a pause as nothing', () => {
    const clock = createClock();
    clock.speed = 1;
    frameBudget(clock, 0, idle);
    expect(frameBudget(clock, 60_000, idle)).toBe(100_000);
    resetFrameTiming(clock);
    expect(frameBudget(clock, 120_000, idle)).toBe(0);
  });

  it('stops at the first election deadline, and then continues past it', () => {
    const clock = createClock();
    expect(clampToDeadline(clock, 4_990_000, 5_100_000, waiting)).toBe(5_000_001);
    expect(clampToDeadline(clock, 5_000_001, 5_100_000, waiting)).toBe(5_100_000);
    clock.speed = 2;
    expect(clampToDeadline(clock, 4_990_000, 5_100_000, waiting)).toBe(5_100_000); // a manual speed is not clamped
  });

  it('slows down as soon as the user acts, unless the speed is manual', () => {
    const clock = createClock();
    clock.factor = 1;
    brake(clock);
    expect(clock.factor).toBe(1 / 50);
    clock.speed = 1;
    clock.factor = 1;
    brake(clock);
    expect(clock.factor).toBe(1);
  });

  it.each([
    ['the user’s action ends', false],
    ['a program’s action waits for', true],
  ])('%s the reading time of a new large line', (_, isFollowUp) => {
    const clock = createClock();
    for (const key of ['old', 'new']) followLine(clock, { key, safeUntil: Infinity, hasLeader: true });
    brake(clock, isFollowUp);
    let nowMs = 0;
    while (frameBudget(clock, nowMs, idle) === 0 && nowMs < 5_000) nowMs += 50;
    expect(nowMs).toBe(isFollowUp ? 1_600 : 50);
  });

  it('shows the factor in steps', () => {
    const clock = createClock();
    clock.factor = 0.0837;
    expect(displayFactor(clock)).toBe(1 / 12);
    clock.factor = 1.5;
    expect(displayFactor(clock)).toBe(1.5);
  });
});
