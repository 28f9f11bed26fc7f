/** A shared run contains everything up to the playhead, and nothing later. */

import { expect, test } from 'vitest';
import { createSession, type SessionState } from '../../../../src/console/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import type { Sessions } from '../../../../src/ui/core/consoles/consoles.ts';
import { exportToPlayhead } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { importSessions } from '../../../../src/ui/persistence/importExport/importSessions.ts';
import { runLinkUrl, runParamOf } from '../../../../src/ui/persistence/importExport/runLink.ts';
import type { Action, JournalEntry, Run } from '../../../../src/workers/index.ts';
import { createSceneRun } from '../../inlineRun.ts';

const stop = (member: number): Action => ({ type: 'crash', member });
const call = (number: number) => ({ type: 'call', client: 2, call: number }) as Action; // no other field is read
const entry = (at: number, order: number, action: Action): JournalEntry => ({ at, order, action });

function runAt(playhead: number, atLive: boolean): Run {
  const run = createSceneRun('open');
  return {
    ...run,
    state: () => ({ ...run.state(), atLive, playing: false }),
    live: () => 90,
    playhead: () => playhead,
    journal: () => [entry(10, 0, stop(1)), entry(20, 1, call(4)), entry(50, 2, call(5)), entry(60, 3, stop(2))],
    pendingActions: () => [stop(3)],
  };
}

/** The second session ran a watch from 20 to 70, and is now running another command. */
const SESSION: SessionState = {
  ...createSession(['n2:2379']),
  history: ['watch a', 'put b 2'],
  finished: [{ command: 1, line: 'watch a', since: 20, until: 70, exit: { code: 0, signal: undefined }, calls: [4, 5] }],
  running: { command: 2, line: 'put b 2', since: 70, waiting: undefined, calls: [6] },
};
const tab = { client: 2, member: 2, session: SESSION, begun: '', asked: [], seen: 0 };
const SESSIONS: Sessions = { tabs: [{ ...tab, client: 1 }, tab], active: 2, open: true };

test('at the live edge it includes pending actions', { tags: 'long' }, () => {
  const { journal, end, place } = exportToPlayhead(runAt(90, true), undefined, ENGLISH);
  expect(journal.map(({ at, order }) => [at, order])).toEqual([10, 20, 50, 60, 90].map((at, order) => [at, order]));
  expect(journal.at(-1)?.action).toEqual(stop(3));
  expect([end, place]).toEqual([90, { at: 90, isPlaying: false }]);
});

test('in the past it ends at the playhead, with the command that was running', { tags: 'long' }, () => {
  const { journal, end, consoles } = exportToPlayhead(runAt(50, false), SESSIONS, ENGLISH);
  expect([journal.length, end]).toEqual([3, 51]);
  expect(consoles.front).toBe(1);
  expect(consoles.tabs[1]).toMatchObject({
    client: 2,
    member: 2,
    history: SESSION.history,
    running: { line: 'watch a', calls: [4, 5] },
  });
  expect(exportToPlayhead(runAt(20, false), SESSIONS, ENGLISH).consoles.tabs[1]?.running?.calls).toEqual([4]);
});

test('a command with too many calls is written as ended by the page', () => {
  const calls = Array.from({ length: 1_001 }, (_, i) => i + 1);
  const run = { ...runAt(90, true), journal: () => calls.map((number, order) => entry(10, order, call(number))) };
  const script = { ...tab, session: { ...SESSION, running: { command: 2, line: 'for …', since: 10, waiting: undefined, calls } } };
  const { consoles } = exportToPlayhead(run, { tabs: [script], active: 2, open: true }, ENGLISH);
  const lines = [{ at: 90, hint: expect.stringMatching(/could not resume.*for …/) }];
  expect(consoles.tabs).toEqual([{ client: 2, member: 2, history: SESSION.history, lines }]);
});

test('sessions are restored with their history and the active tab', () => {
  const sessions = importSessions(exportToPlayhead(runAt(50, false), SESSIONS, ENGLISH).consoles);
  expect([sessions?.active, sessions?.tabs.map(({ client }) => client)]).toEqual([2, [1, 2]]);
  expect(sessions?.tabs[1]?.session).toMatchObject({ history: SESSION.history, running: { line: 'watch a', calls: [4, 5] } });
  expect(importSessions({ tabs: [], front: 0 })).toBeUndefined();
});

test('a link has the run in its fragment, and names its switches', () => {
  const link = runLinkUrl('https://example.org/raft/', '1abc');
  expect(link).toBe('https://example.org/raft/#run=1abc');
  expect(runLinkUrl('/', '2abc', ['no-fsync', 'local-read'])).toBe('/?unsafe=no-fsync,local-read#run=2abc');
  expect([runParamOf(new URL(link).hash), runParamOf('#top'), runParamOf('')]).toEqual(['1abc', undefined, undefined]);
});
