/** The activity of a stored run: damaged ones, and the flags and session keys of earlier releases. */
import { expect, test } from 'vitest';
import type { RecentRun } from '../../../src/ui/core/stores/recentRuns.ts';
import type { TabRun } from '../../../src/ui/persistence/autosaveDb.ts';
import { activityOfRecent, historyOf } from '../../../src/ui/session/recentRuns/records.ts';
import { stubWebStorage } from './stubWebStorage.ts';

function activityOf(flags: object, activity?: unknown, isContinued = true) {
  const history = { info: { id: 'a', isEdited: false, ...flags }, keys: [], activity };
  return historyOf('tab', { history } as unknown as TabRun, isContinued).activity; // only its history is read
}

function setSession(items: Readonly<Record<string, unknown>>): void {
  const session = stubWebStorage('sessionStorage');
  for (const [key, value] of Object.entries(items)) session.set(`etcdscope.${key}`, JSON.stringify(value));
}

const GUIDED = { isGuided: true, isScene: false };
const POSITION = { id: 'L02', step: 0, chosen: [], isAway: false, search: '' };
const ROW = { row: 7, run: 'a' };

test.each([
  [{ isGuided: false, isScene: false }, { lesson: POSITION, 'tutorial.row': ROW }, { type: 'free' }],
  [{ isGuided: false, isScene: true }, {}, { type: 'scene' }],
  [{ isGuided: false, isScene: true, sceneTask: 'x' }, {}, { type: 'scene', task: 'x' }],
  [GUIDED, {}, { type: 'guided' }],
  [GUIDED, { 'tutorial.row': ROW }, { type: 'tutorial', row: 7 }],
  [GUIDED, { 'tutorial.row': { ...ROW, run: 'another' } }, { type: 'guided' }],
  [GUIDED, { 'tutorial.row': { ...ROW, row: '7' }, lesson: null }, { type: 'guided' }],
  [GUIDED, { lesson: POSITION }, { type: 'lesson', where: 'between' }],
  [GUIDED, { lesson: { ...POSITION, isAway: true } }, { type: 'lesson', where: 'branch' }],
  [GUIDED, { lesson: { ...POSITION, step: 'challenge' }, 'tutorial.row': ROW }, { type: 'lesson', where: 'challenge' }],
])('the flags %j with the session %j become %j', (flags, session, activity) => {
  setSession(session);
  expect(activityOf(flags)).toEqual(activity);
});

test('the session keys apply neither to a stored activity nor to the run of another tab', () => {
  setSession({ lesson: POSITION, 'tutorial.row': ROW });
  expect(activityOf({}, { type: 'tutorial', row: 2 })).toEqual({ type: 'tutorial', row: 2 });
  expect(activityOf(GUIDED, undefined, false)).toEqual({ type: 'guided' });
});

test.each([
  null,
  'scene',
  { type: 'toString' },
  { type: 'ofALaterRelease' },
  { type: 'scene', task: 1 },
  { type: 'lesson', where: 'nowhere' },
  { type: 'tutorial', row: 1.5 },
  { type: 'practice', member: 1, event: null },
  { type: 'grading', submission: {}, item: 0 },
])('a run with the activity %j opens as the user’s own', (stored) => {
  expect(activityOf({}, stored)).toEqual({ type: 'free' });
});

test('a recent scene reopens with its activity, or with the task that an earlier release has stored', () => {
  const reopen = (summary: object) => activityOfRecent(summary as RecentRun); // only these fields are read
  const practice = { type: 'practice', member: 2, event: { id: 'x', at: 5 } };
  expect(reopen({ kind: 'scene', activity: practice })).toEqual(practice);
  expect(reopen({ kind: 'scene', sceneTask: 'x' })).toEqual({ type: 'scene', task: 'x' });
  expect(reopen({ kind: 'guided', activity: { type: 'lesson', where: 'branch' } })).toEqual({ type: 'free' });
});
