/** The phase of a call in the frame is the step at which the request inspector, which replays the run, shows it waiting. */
import { expect, it } from 'vitest';
import { below, createPrng, pick } from '../../../src/base/index.ts';
import { rangeRequest } from '../../../src/console/program/defaultRequests.ts';
import {
  actInline,
  advanceInline,
  CHAOS_KINDS,
  createHistory,
  createInlineRun,
  DEFAULT_WORKLOAD,
  drawChaos,
  endsStep,
  freshScenario,
  isWorkloadCall,
  MILLISECOND,
  ROW_KIND,
  replayHistory,
  SECOND,
} from '../../../src/sim/index.ts';
import { type CallFrame, type CallPhase, requestReport, type TimePartKind, writeOutcomeOf } from '../../../src/view/index.ts';
import { seedsOf } from '../../scale.ts';
import { askAt, observe, putAt } from '../observedRun.ts';

const STEPS: Readonly<Record<CallPhase['type'], readonly TimePartKind[]>> = {
  notConnected: ['retry', 'client'],
  sent: ['client'],
  ready: ['noLeader', 'serve'],
  leader: ['noLeader', 'serve'],
  alarm: ['noLeader', 'serve'],
  login: ['client', 'readIndex', 'forward'],
  proposed: ['forward'],
  forwarded: ['forward'],
  lost: ['forward'],
  dropped: ['forward'],
  appended: ['replicate', 'fsync', 'acknowledge', 'quorum', 'commit', 'apply'],
  // The inspector starts the step with the round, and a read may wait for the previous round first.
  readIndex: ['readIndex', 'noLeader', 'serve'],
  apply: ['apply'],
};

const RING = [1, 2, 3].map((from) => [from, (from % 3) + 1] as const);

it('agrees with the request inspector under chaos, and a write that is called lost is never appended', { tags: 'long' }, () => {
  const seen = new Set<CallPhase['type']>();
  for (const seed of seedsOf(3)) {
    const prng = createPrng(seed, 'phases');
    const run = createInlineRun(freshScenario(3, seed));
    const advance = observe(run);
    const faults = [
      ...drawChaos({ seed, members: [1, 2, 3], clients: [1], kinds: CHAOS_KINDS, start: SECOND, end: 12 * SECOND }).actions,
    ];
    // One follower gets no entries, so its reads wait to apply.
    if (seed % 3 === 0) actInline(run, { type: 'drop', message: 'MsgApp', links: RING });
    const samples: { time: number; call: CallFrame }[] = [];
    const lost = new Set<number>();
    for (let id = 1; run.kernel.now < 12 * SECOND; id++) {
      for (const { action } of faults.splice(0, faults.findLastIndex(({ at }) => at <= run.kernel.now) + 1)) actInline(run, action);
      const member = 1 + below(prng, 3);
      actInline(run, id % 3 === 0 ? askAt(member, id, rangeRequest('k', '')) : putAt(member, id, 'k', `v${id}`));
      for (const wait of [1 + below(prng, 40 * MILLISECOND), 200 * MILLISECOND]) {
        const { frame } = advance(run.kernel.now + wait);
        const open = frame.calls.filter(({ state, answer }) => state === 'open' && answer === undefined);
        if (open.length > 0) samples.push({ time: run.kernel.now, call: pick(prng, open) });
        for (const call of open)
          if (/lost|dropped/.test(call.phase.type) && writeOutcomeOf(frame, call) === 'lost') lost.add(call.id);
        expect([...lost].filter((call) => frame.entryOfCall.has(call))).toEqual([]);
      }
    }
    const history = createHistory(run.kernel.scenario);
    replayHistory(history, run.kernel.journal, run.kernel.now);
    for (const { time, call } of samples) {
      const { phase, index, term } = call;
      const report = requestReport(history, time, call.id);
      const step = report?.parts.at(-1);
      const where = `seed ${seed}, call ${call.id} at ${time}: ${phase.type}`;
      // The client has noticed that its member has ended, and waits for its next attempt.
      if (step?.kind === 'retry' && phase.type !== 'notConnected') continue;
      seen.add(phase.type);
      expect(STEPS[phase.type], where).toContain(step?.kind);
      expect(report?.entry, where).toEqual(phase.type === 'appended' ? { index, term } : undefined);
      if ('to' in phase && phase.from === call.member) expect(step?.to, where).toBe(phase.to);
    }
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['notConnected', 'leader', 'forwarded', 'lost', 'appended', 'readIndex', 'apply']),
  );
});

it('records no phase for a workload, and no step ends at a phase row', () => {
  const run = createInlineRun(freshScenario(3, 1));
  advanceInline(run, 3 * SECOND);
  actInline(run, { type: 'workload', ...DEFAULT_WORKLOAD });
  actInline(run, putAt(1, 1, 'k', 'v'));
  const { rows } = advanceInline(run, 5 * SECOND);
  const phases = rows.filter(({ kind }) => kind === ROW_KIND.phase);
  expect(rows.some(({ kind, ref }) => kind === ROW_KIND.call && isWorkloadCall(ref))).toBe(true);
  expect(new Set(phases.map(({ ref }) => ref))).toEqual(new Set([1]));
  expect(phases.filter((row) => endsStep(row, 'row'))).toEqual([]);
});
