/** Shortcuts that must not pass a drill, and the restore of a backup within a run. `builtIn.test.ts` plays the solutions. */
import { describe, expect, it } from 'vitest';
import { type Challenge, judgeChallenge, loadDrill } from '../../src/lessons/index.ts';
import type { Action } from '../../src/sim/index.ts';
import { SECOND } from '../../src/sim/index.ts';
import { crash, journalOf, play, restart, type Script, wipe, write } from '../sim/checkers/monitoredRun.ts';

/** @param script times count from the challenge's start */
function outcomeOf(challenge: Challenge, script: Script, seconds: number): string {
  const { journal, end } = challenge.run;
  const attempt = journalOf(script).map(({ at, order, action }) => ({
    at: end + at,
    order: journal.length + order,
    action: action.type === 'call' ? { ...action, call: 1_000 + action.call } : action,
  }));
  return judgeChallenge(challenge, [...journal, ...attempt], end + seconds * SECOND).outcome;
}

const ALL = [1, 2, 3];
const restore = (bumpRevision: number): Action => ({ type: 'restore', size: 3, bumpRevision });
const replaceData = (bump: number) => [...ALL.map(crash), ...ALL.map(wipe), restore(bump)];

describe('a wiped member', () => {
  it('does not pass with its old id, although a new leader lets it catch up', async () => {
    const { challenge } = await loadDrill('wipedMember');
    const script: Script = [
      [0, crash(1), restart(1)],
      [4, { type: 'startExisting', member: 3 }],
      [6, write(3, '/status', 'ok')],
    ];
    expect(outcomeOf(challenge, script, 7)).toBe('unfinished');
    expect(outcomeOf({ ...challenge, goal: challenge.goal.replace('removals() > 0 &&', '') }, script, 7)).toBe('solved');
  });
});

describe('the restore of a backup', async () => {
  const { challenge } = await loadDrill('restoreBackup');
  const thenWrite = (...actions: Action[]): Script => [
    [0, ...actions],
    [3, write(1, '/status', 'ok')],
  ];

  it('passes only with a bump that makes the oldest open watch fail', () => {
    expect([27, 28].map((bump) => outcomeOf(challenge, thenWrite(...replaceData(bump)), 4))).toEqual(['unfinished', 'solved']);
  });

  it('has no effect while a member has its data, so keys typed by hand do not pass', () => {
    const typed = ['db', 'cache', 'replicas'].map((name) => write(1, `/config/${name}`, 'x'));
    expect(outcomeOf(challenge, thenWrite(restore(1_000), ...typed), 4)).toBe('unfinished');
  });

  it('is a new baseline for the invariants, each time', () => {
    const script: Script = [
      [2, write(1, 'lost', '1')],
      [3, ...replaceData(1_000)],
      [6, write(2, 'x', '1')],
      [7, ...replaceData(0)],
      [10, write(3, 'x', '2'), crash(2), restart(2)],
    ];
    const { violations, report, monitor } = play(challenge.run.scenario, script, 12);
    expect([...violations, ...monitor.panics]).toEqual([]);
    expect(report.baselines.map(({ revision, loss }) => [revision, loss?.writes.map(({ entry }) => entry.key)])).toEqual([
      [4, undefined],
      [1_004, ['lost']],
      [4, ['x']],
    ]);
    expect(monitor.clients.model.status).toBe('current');
  });
});
