/**
 * A full store: the page reports it for as long as writes are rejected, and names the next recovery step.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { diagnoseHint } from '../../src/console/index.ts';
import { ENGLISH, formatHeadline, formatHint } from '../../src/i18n/index.ts';
import { type Action, actInline, createInlineRun, freshScenario, MILLISECOND, SECOND } from '../../src/sim/index.ts';
import { explain, type Frame, nowOf } from '../../src/view/index.ts';
import { wrongFacts } from './facts.ts';
import { askAt, observe, putAt } from './observedRun.ts';

const FULL = 'The store is over its quota';
const BIG = 'x'.repeat(4_096);

/** Three members with a small quota. */
function openRun() {
  const run = createInlineRun({ ...freshScenario(3, 5), quotaBytes: 40_960 });
  const advance = observe(run);
  let calls = 0;
  /** Advances, checking the page's facts against the members at each step. */
  const pass = (duration: number): Frame => {
    const until = run.kernel.now + duration;
    for (;;) {
      const { frame } = advance(Math.min(until, run.kernel.now + 7 * MILLISECOND));
      expect(wrongFacts({ frame, run })).toEqual([]);
      if (run.kernel.now >= until) return frame;
    }
  };
  const ask = (member: number, request: Parameters<typeof askAt>[2]) => {
    actInline(run, askAt(member, ++calls, request));
    return pass(200 * MILLISECOND);
  };
  const put = (): Frame => {
    const action: Action = putAt(1, ++calls, 'report', BIG);
    actInline(run, action);
    return pass(200 * MILLISECOND);
  };
  return { run, pass, ask, put };
}

const reasonOf = (frame: Frame) => formatHeadline(ENGLISH, explain(frame)).reason;
/** The hint next to a put that was rejected for lack of space. */
const hintIn = (frame: Frame) => formatHint(ENGLISH, diagnoseHint(frame, { code: 'refused', error: 'noSpace' }, undefined, 1));

it('the headline reports rejected puts until the alarm clears, and the hint names the next step', () => {
  const { run, pass, ask, put } = openRun();
  let frame = pass(3 * SECOND);
  expect(reasonOf(frame)).not.toContain(FULL);
  for (let i = 0; i < 8; i++) frame = put();
  expect(frame.calls.at(-1)?.state).toBe('error');
  expect(reasonOf(frame)).toContain(FULL);
  expect(hintIn(frame)).toContain('Run in order: compaction REVISION, defrag --cluster, alarm disarm.');

  const revision = Math.max(...frame.revisions.keys());
  ask(1, { type: 'compaction', revision, physical: true });
  pass(SECOND);
  expect(hintIn(put())).toContain('Run in order: defrag --cluster, alarm disarm.');

  ask(1, { type: 'defragment' });
  expect(hintIn(put())).toContain('defrag --cluster');
  for (const member of [2, 3]) ask(member, { type: 'defragment' });
  frame = put();
  expect(frame.calls.at(-1)?.state).toBe('error');
  expect(reasonOf(frame)).toContain(FULL);
  expect(hintIn(frame)).toBe('Space has been freed, but the NOSPACE alarm is still active. Run alarm disarm.');

  const { alarms } = run.hosts.get(1)?.member ?? { alarms: [] };
  for (const { memberId, alarm } of alarms) ask(1, { type: 'alarm', action: 'deactivate', memberId, alarm });
  frame = put();
  expect(frame.calls.at(-1)?.state).toBe('ok');
  expect(reasonOf(frame)).not.toContain(FULL);
});

it('a restarted member reports its store’s current state', () => {
  const { run, pass, put } = openRun();
  pass(3 * SECOND);
  for (let i = 0; i < 8; i++) put();
  for (const type of ['crash', 'restart'] as const) {
    for (const member of [1, 2, 3]) actInline(run, { type, member });
    pass(50 * MILLISECOND);
  }
  expect(nowOf(pass(4 * SECOND)).alarm).toBe('nospace');
});
