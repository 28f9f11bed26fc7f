/**
 * Shortcuts that must not pass a drill, runbooks that must, and the restore of a backup within a run. `builtIn.test.ts` plays the
 * solutions.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { replayAttempt } from '../../src/assignments/index.ts';
import { playScene, withBackup } from '../../src/compiler/compile.ts';
import { readDrill } from '../../src/compiler/readLessonFile.ts';
import type { ReportEntry } from '../../src/compiler/report.ts';
import { type Challenge, isPassed, judgeChallenge, loadDrill } from '../../src/lessons/index.ts';
import type { Action, JournalEntry } from '../../src/sim/index.ts';
import { SECOND } from '../../src/sim/index.ts';
import { crash, journalOf, play, restart, type Script, send, wipe, write } from '../sim/checkers/monitoredRun.ts';

/** @param script times count from the challenge's start */
function attemptJournal({ run: { journal, end } }: Challenge, script: Script): JournalEntry[] {
  return journalOf(script).map(({ at, order, action }) => ({
    at: end + at,
    order: journal.length + order,
    action: action.type === 'call' ? { ...action, call: 1_000 + action.call } : action,
  }));
}

function outcomeOf(challenge: Challenge, script: Script, seconds: number) {
  const { journal, end } = challenge.run;
  return judgeChallenge(challenge, [...journal, ...attemptJournal(challenge, script)], end + seconds * SECOND).outcome;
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

describe('an attempt that forces both survivors of a lost quorum', async () => {
  const { challenge } = await loadDrill('quorumLost');
  const addMember = (member: number) => send(2, { type: 'memberAdd', peerUrls: [`http://n${member}:2380`], isLearner: false });
  const force = (member: number): Action => ({ type: 'forceNewCluster', member });
  /** In earlier releases both members had exited by then, so n1 could be wiped and n2 started alone. */
  const script: Script = [
    [0, crash(1), crash(2), force(1)],
    [6, force(2)],
    [9, wipe(1), restart(2)],
    [12, addMember(1)],
    [13, restart(1)],
    [20, addMember(6)],
    [21, restart(6)],
    [23, write(2, '/status', 'ok')],
  ];

  function gradeOf(script: Script): string {
    const attempt = { journal: attemptJournal(challenge, script), end: challenge.run.end + 25 * SECOND };
    const replay = replayAttempt({ challenge, attempt });
    let step = replay.next();
    while (step.done !== true) step = replay.next();
    return step.value.outcome;
  }

  it('keeps its point if it passed in an earlier release', () => {
    expect(isPassed({ outcome: outcomeOf(challenge, script, 25) })).toBe(false);
    expect(gradeOf(script)).toBe('solved');
  });

  it('gets today’s verdict if it passes in neither', () => {
    expect(gradeOf(script.slice(0, -1))).toBe(outcomeOf(challenge, script.slice(0, -1), 25));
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

/** Plays the lines at the prompt, in place of the drill's solution. No invariant may be violated. */
async function attempt(id: string, lines: readonly string[]) {
  const text = readFileSync(new URL(`../../src/lessons/sources/drills/${id}.yaml`, import.meta.url), 'utf8');
  const solution = `  solution:\n    - do: ${JSON.stringify(lines)}\n  temptation:`;
  const source = readDrill(
    text.replace(/ {2}solution:.*\n {2}temptation:/s, () => solution),
    id,
  ).challenge;
  const opening = await withBackup(source, []);
  const report: ReportEntry[] = [];
  const { player } = await playScene({ ...opening, steps: [...opening.steps, ...source.solution] }, report);
  expect(report.filter(({ isFailure }) => isFailure)).toEqual([]);
  const { challenge } = await loadDrill(id);
  const { outcome, miss } = judgeChallenge(challenge, [...player.run.kernel.journal], player.at + 1);
  return { outcome, feedback: challenge.missed[miss ?? -1]?.text.en, frame: player.currentMoment().frame };
}

const STATUS = ['wait 3s', 'n2$ put /status ok', 'wait 200ms'];
const garbage = (key: string) => [`n2$ put ${key} GARBAGE`, 'wait 200ms'];
const add = (name: string, wait = '100ms') => [
  `n2$ member add ${name} --peer-urls=http://${name}:2380`,
  `wait ${wait}`,
  `start ${name}`,
];
const restoreOn = (file: string, names: readonly string[]) => [
  ...names.map(
    (name) =>
      `n2$ etcdutl snapshot restore ${file} --name=${name} --initial-advertise-peer-urls=http://${name}:2380 ` +
      `--initial-cluster=${names.map((each) => `${each}=http://${each}:2380`).join(',')} --bump-revision=99 --mark-compacted`,
  ),
  `start ${names.join(',')}`,
];
const clear = (names: string) => [`shutdown ${names}`, 'wait 8s', `wipe ${names}`, 'wait 100ms'];
const restoreFrom = (member: string, ...names: string[]) => [
  `${member}$ snapshot save s.db`,
  'wait 500ms',
  ...clear('n1,n2'),
  ...restoreOn('s.db', names),
];
const FORCE_N2 = ['stop n1,n2', 'wait 100ms', 'n2$ cp -a n2.etcd n2.bak', 'wipe n1', 'start n2 --force-new-cluster', 'wait 3s'];

describe.each([
  ['wipedMember', 'n3', ['n1$ member remove $n3', 'wait 500ms', 'n1$ rm -rf n3.etcd']],
  ['slowDisk', 'n4', ['n1$ move-leader $n2', 'wait 3s', 'n2$ member remove $n1', 'wait 500ms']],
  ['quorumLost', 'n6', FORCE_N2],
])('the feedback of %s on a new member', (id, name, before) => {
  const addAt = (portAndFlags: string) => [
    `added = n2$ member add ${name} --peer-urls=http://${name}:${portAndFlags}`,
    'wait 300ms',
  ];
  it.each([
    ['No machine listens', addAt('2379')],
    ['Remove that member', addAt('2379 --learner')],
    ['is not running', [...addAt('2379 --learner'), 'n2$ member remove $added', 'wait 300ms', ...addAt('2380')]],
    ['starts nothing', addAt('2380 --learner')],
    ['promote it', [...addAt('2380 --learner'), `start ${name}`, 'wait 1s']],
  ])('says “%s”', async (text, lines) => {
    expect((await attempt(id, [...before, ...lines])).feedback).toContain(text);
  });
});

it.each([
  ['restoreBackup', [...clear('n1,n2,n3'), ...restoreOn('backup.db', ['n2']), 'wait 3s', ...add('n1'), 'wait 6s', ...add('n3')]],
  ['quorumLost', [...FORCE_N2, ...add('n1'), 'wait 6s', ...add('n6')]],
  ['slowDisk', [...add('n4', '3s'), 'wait 7s', 'n2$ member remove $n1', 'wait 3s']],
])('solves %s by a procedure other than its runbook', async (id, lines) => {
  expect((await attempt(id, [...lines, ...STATUS])).outcome).toBe('solved');
});

describe('a repair after which data is overwritten', () => {
  it.each([
    ['wipedMember', '/config/db', ['n1$ member remove $n3', 'wait 500ms', ...add('n3'), 'wait 3s']],
    ['slowDisk', '/config/db', ['n1$ move-leader $n2', 'wait 3s', 'n2$ member remove $n1', 'wait 500ms', ...add('n4'), 'wait 3s']],
    ['oneWayPartition', '/config/db', ['n1$ move-leader $n2', 'wait 2s']],
    ['restoreBackup', '/config/db', [...clear('n1,n2,n3'), ...restoreOn('backup.db', ['n1', 'n2', 'n3']), 'wait 3s']],
    ['quorumLost', '/orders/1', [...restoreFrom('n2', 'n1', 'n2', 'n6'), 'wait 3s']],
    [
      'noSpace',
      '/report',
      ['n1$ compaction 26', 'wait 500ms', 'n1$ defrag --cluster', 'wait 500ms', 'n1$ alarm disarm', 'wait 1s'],
    ],
    ['pausedLockHolder', '/billing/next', []],
  ])('does not solve %s', async (id, key, repair) => {
    const { outcome, feedback } = await attempt(id, [...repair, ...garbage(key), ...STATUS]);
    expect(outcome).toBe(id === 'pausedLockHolder' ? 'violated' : 'unfinished');
    expect(feedback).toMatch(/overwritten|differs from the backup|by hand|changed or removed/);
  });
});

describe('a lost quorum', () => {
  it.each([
    ['three named members', restoreFrom('n2', 'n1', 'n2', 'n6'), [1, 2, 6]],
    ['one member, and two added', [...restoreFrom('n2', 'n2'), 'wait 3s', ...add('n1'), 'wait 6s', ...add('n6')], [1, 2, 6]],
  ])('is solved by restoring a snapshot of n2 on %s', async (_, lines, voters) => {
    const { outcome, frame } = await attempt('quorumLost', [...lines, ...STATUS]);
    expect([outcome, frame.members.filter(({ isVoter }) => isVoter).map(({ ordinal }) => ordinal)]).toEqual(['solved', voters]);
  });

  it('is not solved from the member that is behind, even if the missing order is typed in', async () => {
    const lines = [...restoreFrom('n1', 'n1', 'n2', 'n6'), 'wait 3s', 'n2$ put /orders/3 paid', ...STATUS];
    expect(await attempt('quorumLost', lines)).toMatchObject({
      outcome: 'unfinished',
      feedback: expect.stringContaining('by hand'),
    });
  });

  it('has machines that do not start', async () => {
    const { frame } = await attempt('quorumLost', ['start n3', 'start n4 --initial-cluster-state existing', 'wait 1s']);
    expect(frame.members.map(({ health, isDestroyed }) => isDestroyed && health)).toEqual([
      undefined,
      undefined,
      'stopped',
      'stopped',
      'stopped',
    ]);
  });
});
