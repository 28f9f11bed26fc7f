/**
 * No attempt can hang grading, and the budgets leave other attempts alone.
 *
 * @module-tag long
 */
import { describe, expect, it, vi } from 'vitest';
import { type GradingTask, gradedOf, judgeSubmission, type SubmittedAttempt } from '../../src/assignments/index.ts';
import { ok } from '../../src/base/index.ts';
import { judgeInTime } from '../../src/cli/grade/judgeInProcesses.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../src/engine/kv/index.ts';
import type { ApiRequest } from '../../src/engine/server/index.ts';
import { formatTooSlow, loadMessages } from '../../src/i18n/index.ts';
import { replayChallenge } from '../../src/lessons/challenges/judgeChallenge.ts';
import { type Challenge, Judge, judgeChallenge } from '../../src/lessons/index.ts';
import { ACTION_KINDS } from '../../src/runs/index.ts';
import {
  type Action,
  freshScenario,
  type JournalEntry,
  MILLISECOND,
  type Scenario,
  SECOND,
  type SimTime,
} from '../../src/sim/index.ts';
import { gradeItem } from '../../src/workers/grader/graderWorker.ts';
import { startGrader } from '../../src/workers/graderClient.ts';
import type { RequestClient } from '../../src/workers/requestClient.ts';
import { multiplyingMessages, putAtLeader, STORM_SCENARIO } from '../multiplyingMessages.ts';
import { openInlineRun } from '../ui/inlineRun.ts';

const START = 2 * SECOND;
const TEXT = { en: '', zh: '' };

function challengeAt(end: SimTime, scenario: Scenario = STORM_SCENARIO, journal: readonly JournalEntry[] = []): Challenge {
  const place = { at: end, isPlaying: false };
  const run = { title: '', scenario, journal, end, place, consoles: { tabs: [], front: 0 }, marks: [], digests: [] };
  return { text: TEXT, goal: 'leader() == n2', allowed: ACTION_KINDS, limit: 60 * SECOND, hints: [], missed: [], run };
}

const CHALLENGE = challengeAt(START);
const journalOf = (actions: readonly Action[], start = START): JournalEntry[] =>
  actions.map((action, order) => ({ at: start + order * 10 * MILLISECOND, order, action }));
const SOLUTION = journalOf([{ type: 'crash', member: 1 }]);

function taskOf(...journals: (readonly JournalEntry[])[]): GradingTask {
  const attempts = journals.map((journal): SubmittedAttempt => ({ journal, end: 60 * SECOND }));
  return {
    assignment: { title: '', items: attempts.map(() => ({ type: 'challenge', title: TEXT, challenge: CHALLENGE })) },
    submission: { assignment: '', title: '', name: 'Ann', items: attempts.map((attempt) => ({ answers: [], attempt })) },
  };
}

describe('messages that multiply', () => {
  it.each<[string, number, Scenario]>([
    ['fourfold', 100, STORM_SCENARIO],
    ['slowly', 50, STORM_SCENARIO],
    ['on fast links', 100, { ...STORM_SCENARIO, latency: MILLISECOND, jitter: 0 }],
  ])('%s end the attempt, at the same moment as on the page', (_, percent, scenario) => {
    const challenge = challengeAt(START, scenario);
    const journal = multiplyingMessages(START, percent);
    const verdict = judgeChallenge(challenge, journal);
    expect(verdict.outcome).toBe('tooLong');
    const page = openInlineRun(scenario, journal, verdict.at + 1);
    expect(new Judge(challenge, page.recording()).advance(journal, page.live())).toEqual(verdict);
    page.dispose();
  });

  it('do not undo a goal that was reached before', () => {
    const challenge = { ...CHALLENGE, goal: 'last(n1) > last(n2)' };
    expect(judgeChallenge(challenge, multiplyingMessages(START, 100)).outcome).toBe('solved');
  });
});

it.each([
  ['crosses the first hour', 3_599.5],
  ['starts after the first hour', 3_700],
  ['starts after more than 2^32 µs', 4_400],
])('passes an attempt that %s', (_, seconds) => {
  // The cluster is down until shortly before the start, which takes no rows.
  const start = seconds * SECOND;
  const actionsForAll = (type: 'crash' | 'restart') => [1, 2, 3].map((member) => ({ type, member }));
  const setup = [...journalOf(actionsForAll('crash'), 1), ...journalOf(actionsForAll('restart'), start - 5 * SECOND)];
  const challenge = { ...challengeAt(start, STORM_SCENARIO, setup), goal: 'since() > 6s && leaders() == 1' };
  const verdict = judgeChallenge(challenge, [...setup, ...journalOf([putAtLeader(1, 'x', '1')], start)]);
  expect([verdict.outcome, verdict.at > start + SECOND]).toEqual(['solved', true]);
});

it('does not replay a start that exceeds the budget of a run', () => {
  const start = 23 * 3_600 * SECOND;
  const journal = [{ at: 0, order: 0, action: { type: 'workload', rate: 100, reads: 0, keys: 10 } }] as const;
  const replay = replayChallenge(challengeAt(start, freshScenario(9, 1), journal), journal, start + SECOND);
  expect(replay.next()).toEqual({ done: true, value: { outcome: 'tooLong', at: start } });
});

describe('the limit of real time', () => {
  // Each takes minutes, and the limit is scaled to 0.3 s.
  it.each<[string, ApiRequest]>([
    ['reads', { type: 'range', key: '\0', rangeEnd: '\0', serializable: false, ...DEFAULT_RANGE_OPTIONS }],
    ['hashes', { type: 'hashKv', revision: 0 }],
    ['snapshots', { type: 'snapshot' }],
  ])('interrupts %s of large values in `grade`', (_, request) => {
    const actions = Array.from({ length: 2_000 }, (_, i): Action => {
      const put = putAtLeader(i + 1, `k${i}`, 'v'.repeat(1_000_000));
      return i < 20 || put.type !== 'call' ? put : { ...put, request };
    });
    expect(judgeInTime(taskOf(journalOf(actions)), 0.03)).toEqual([{ outcome: 'tooSlow', at: 60 * SECOND }]);
    expect(judgeInTime(taskOf(SOLUTION), 1_000)).toMatchObject([{ outcome: 'solved' }]);
  });

  it.each(['en', 'zh'] as const)('names the students whose attempt it has stopped, in %s', async (language) => {
    const { assignment, submission } = taskOf(SOLUTION);
    const graded = (['tooSlow', 'timeout'] as const).map((outcome, i) => {
      const accepted = { source: '', submission: { ...submission, name: `Li ${i}` }, hasSharedName: false, identicalTo: [] };
      return gradedOf(assignment, accepted, [{ outcome, at: START }]);
    });
    const messages = await loadMessages(language);
    expect(formatTooSlow(messages, graded)).toEqual([expect.stringMatching(/[ ：]Li 0[.。]$/)]);
    expect(formatTooSlow(messages, graded.slice(1))).toEqual([]);
  });

  it('replaces a worker of the page that has stopped reporting, and grades the other attempts', async () => {
    vi.useFakeTimers();
    const ended: number[] = [];
    let count = 0;
    const client: RequestClient<'grader'> = {
      request(task, { onOutcome, onProgress }) {
        const verdict = gradeItem(task, (limitMs) => onProgress?.(limitMs));
        if (++count > 1) onOutcome(ok(verdict));
      },
      cancel() {},
      stop: () => void ended.push(count),
    };
    const { grader } = startGrader(client);
    const verdicts = grader(taskOf(SOLUTION, SOLUTION));
    await vi.advanceTimersByTimeAsync(9_999);
    expect(ended).toEqual([]);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await verdicts).toEqual([{ outcome: 'tooSlow', at: 60 * SECOND }, ...judgeSubmission(taskOf(SOLUTION))]);
    expect(ended).toEqual([1]);
  });
});
