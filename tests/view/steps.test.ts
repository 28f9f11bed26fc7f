/**
 * Every step shows something new: stepping through a put at a follower and the idle time after it, no two consecutive frames look
 * alike.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { ZERO_ID } from '../../src/base/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  freshScenario,
  leaderInline,
  packRows,
  SECOND,
} from '../../src/sim/index.ts';
import { createFrameBuilder, createRecording, type Frame, project, record, stepLimitOf } from '../../src/view/index.ts';

/** The visible differences between frames. Messages count by kind only, because acknowledgements repeat. */
function summaryOf(frame: Frame): string {
  const members = frame.members.map(({ role, term, vote, log, durableIndex, commitIndex }) =>
    [role, term, vote, log.end, durableIndex, commitIndex].join(' '),
  );
  const calls = frame.calls.map(({ state, answer }) => [state, answer !== undefined].join(' '));
  const inFlight = frame.flights.map(({ kind, carriesRead }) => `${kind} ${carriesRead}`).filter((kind) => !kind.startsWith('ack'));
  return JSON.stringify([members, calls, [...new Set(inFlight)].sort()]);
}

type Request = Extract<Action, { type: 'call' }>['request'];
const PUT: Request = {
  type: 'put',
  key: 'color',
  value: 'red',
  lease: ZERO_ID,
  prevKv: false,
  ignoreValue: false,
  ignoreLease: false,
};

it('of a put at a follower: forwarded, appended, persisted by the leader, then by the others, committed, answered', () => {
  for (const seed of [1, 7, 11]) {
    const run = createInlineRun(freshScenario(5, seed));
    const recording = createRecording(5);
    const frameBuilder = createFrameBuilder(recording);
    const advance = (until: number, stop?: 'decision' | 'heartbeat') => {
      const released = advanceInline(run, until, stop);
      record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
      return project(frameBuilder, run.kernel.now);
    };
    let frame = advance(6 * SECOND);
    const leader = leaderInline(run);
    const endpoint = leader === 1 ? 2 : 1;
    const request = PUT;
    const call = { type: 'call', client: 1, call: 1, endpoints: [endpoint], request } as const;
    actInline(run, { ...call, timeout: 5 * SECOND, requireLeader: false, text: 'put' });
    const seen: string[] = [];
    const steps: string[] = [];
    for (let step = 0; step < 24; step++) {
      const { stop, until } = step === 0 ? { stop: 'decision' as const, until: Number.POSITIVE_INFINITY } : stepLimitOf(frame);
      frame = advance(Math.min(until + 1, run.kernel.now + 10 * SECOND), stop);
      expect(summaryOf(frame), `seed ${seed}, step ${step}`).not.toBe(seen.at(-1));
      seen.push(summaryOf(frame));
      const at = frame.members[leader - 1];
      const others = frame.members.filter(({ ordinal }) => ordinal !== leader);
      if (frame.flights.some(({ kind }) => kind === 'forward')) steps.push('handed over');
      else if (at !== undefined && others.every(({ log }) => log.end < at.log.end))
        steps.push(at.durableIndex + 1 < at.log.end ? 'entered' : 'written by the leader');
      else if (frame.calls[0]?.state === 'ok') steps.push('answered');
    }
    expect([...new Set(steps)]).toEqual(['handed over', 'entered', 'written by the leader', 'answered']);
    // Afterwards steps alternate between heartbeats being sent and arriving, without skipping ahead.
    expect(run.kernel.now).toBeLessThan(7 * SECOND);
  }
});
