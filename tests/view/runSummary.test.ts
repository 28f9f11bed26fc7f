/** The summary of a run agrees with the frames at every moment at which either changes. */
import { expect, test } from 'vitest';
import { advanceInline, createInlineRun, isCut, packRows, ROW_KIND } from '../../src/sim/index.ts';
import { membershipStatusOf } from '../../src/view/frame/membership.ts';
import {
  absenceOf,
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  leaderWithQuorum,
  project,
  reachesQuorum,
  record,
  summarizeRun,
  updateTimeline,
} from '../../src/view/index.ts';
import { seedsOf } from '../scale.ts';
import { sharedRun } from './changes/sharedRuns.ts';

/** Sampled besides the summary's own boundaries, which could not show a missing span. */
const SAMPLED_KINDS: readonly number[] = (['action', 'role', 'link', 'boot', 'stop', 'config', 'faultySync'] as const).map(
  (kind) => ROW_KIND[kind],
);

test.each(seedsOf(6))('the outages, roles and cuts of random run %i are those of its frames', (seed) => {
  const { scenario, journal, end } = sharedRun(seed);
  const released = advanceInline(createInlineRun(scenario, { journal }), end);
  const recording = createRecording(scenario.members, scenario);
  record(recording, { ...released, rows: packRows(released.rows) }, end);
  const timeline = updateTimeline(createTimelineBuilder(scenario.members), recording);
  const frames = createFrameBuilder(recording);
  const { outages, lanes } = summarizeRun(timeline, project(frames, end), { exampleCalls: 0, tellsEffects: true });
  expect(outages[0]?.from).toBe(0);

  const rowTimes = released.rows.filter(({ kind }) => SAMPLED_KINDS.includes(kind)).map(({ time }) => time);
  const changes = [...rowTimes, ...outages.flatMap(({ from, to }) => [from, to])];
  const times = [...new Set(changes.flatMap((time) => [time - 1, time]))].filter((time) => time >= 0 && time < end);
  for (const time of times.sort((a, b) => a - b)) {
    const frame = project(frames, time);
    const covers = ({ from, to }: { readonly from: number; readonly to: number }) => from <= time && time < to;
    const leader = leaderWithQuorum(frame);
    expect(outages.some(covers), `outage at ${time}`).toBe(leader === undefined || membershipStatusOf(leader) === 'removed');
    for (const member of frame.members) {
      const where = `${member.name} at ${time}`;
      const lane = lanes[member.ordinal - 1];
      const state = lane?.states.find(covers)?.state;
      const absence = absenceOf(frame, member);
      if (state === 'removed') expect(membershipStatusOf(member), where).toBe(state);
      else if (absence === undefined) expect(state === 'learner' ? 'follower' : state, where).toBe(member.role);
      else if (absence === 'paused' || absence === 'blocked') expect(state, where).toBe(absence);
      const condition = lane?.links.find(covers)?.condition;
      if (condition === undefined) continue;
      const sendsTo = (peer: number) => !isCut(frame.cut, member.ordinal, peer);
      const hears = (peer: number) => !isCut(frame.cut, peer, member.ordinal);
      if ('peer' in condition)
        expect([sendsTo(condition.peer), hears(condition.peer)], where).toEqual([
          condition.type === 'linkFrom',
          condition.type === 'linkTo',
        ]);
      else
        expect(
          frame.members.every(({ ordinal }) => sendsTo(ordinal) && hears(ordinal)),
          where,
        ).toBe(false);
      // A member that lags behind a membership change counts its quorum differently.
      if (condition.type === 'cutOff' && member.config?.index === frame.config.index)
        expect(reachesQuorum(frame, member), where).toBe(false);
    }
  }
});
