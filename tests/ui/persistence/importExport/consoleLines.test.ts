/**
 * Console scrollback round-trips through run files and links.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { utf8Encode } from '../../../../src/base/index.ts';
import { createSession, type SessionAction, type SessionState, stepSession } from '../../../../src/console/index.ts';
import { ENGLISH, formatHint } from '../../../../src/i18n/index.ts';
import {
  decodeRunLink,
  encodeRunLink,
  readRunFile,
  replaceHiddenPasswords,
  type SavedRun,
  writeRunFile,
} from '../../../../src/runs/index.ts';
import type { ConsoleTab, Sessions } from '../../../../src/ui/core/consoles/consoles.ts';
import { memberAtLine } from '../../../../src/ui/core/consoles/sessionLines.ts';
import { buildShareLink, MAX_QR_LENGTH } from '../../../../src/ui/features/share/shareLink.ts';
import { exportToPlayhead, exportWholeRun } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { importSessions } from '../../../../src/ui/persistence/importExport/importSessions.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { createSceneRun } from '../../inlineRun.ts';

const LIVE = 900;
const DEADLINE = { code: 'deadline', request: 'put', endpoints: ['n1:2379'], timeout: 5_000_000 } as const;

function runAt(playhead: number): Run {
  const run = createSceneRun('open');
  const state = () => ({ ...run.state(), atLive: playhead === LIVE, playing: false });
  return { ...run, state, live: () => LIVE, playhead: () => playhead, journal: () => [], pendingActions: () => [] };
}

function play(actions: readonly SessionAction[], from: SessionState = createSession(['n1:2379'])): SessionState {
  return actions.reduce((state, action) => stepSession(state, action).state, from);
}

const type = (text: string, at: number): SessionAction => ({
  type: 'submit',
  text,
  entries: [{ is: 'command', text, isUnread: false }],
  at,
});
const print = (to: 'stdout' | 'stderr', text: string, at: number): SessionAction => ({
  type: 'output',
  to,
  data: utf8Encode(text),
  at,
});
const end = (code: number, at: number): SessionAction => ({ type: 'exited', exit: { code, signal: undefined }, at });

/** A put that timed out; a user whose password was typed; a watch that was interrupted. */
const SESSION = play([
  type('put <b>a</b> 了', 100),
  { type: 'started', id: 4 },
  print('stderr', 'Error: context deadline exceeded\n', 200),
  { type: 'hint', hint: DEADLINE, at: 200 },
  end(1, 200),
  type('user add bob', 300),
  { type: 'waiting', waiting: { for: 'input', since: 300, secret: true }, at: 300 },
  { type: 'submit', text: 'hunter2', entries: [], at: 310 },
  { type: 'waiting', waiting: undefined, at: 310 },
  print('stdout', 'User bob created\n', 320),
  end(0, 320),
  type('watch a', 400),
  { type: 'started', id: 6 },
  { ...print('stdout', 'PUT\na\n1\n', 450), revision: 7 } as SessionAction,
  { type: 'exited', exit: { code: undefined, signal: 'SIGINT' }, at: 500 },
]);
/** Connected to n1 until the watch, and to n3 now. */
const asked = [
  { fromLine: 0, member: 1 },
  { fromLine: SESSION.nextLine, member: 3 },
];
const TAB: ConsoleTab = { client: 1, member: 3, session: SESSION, begun: '', asked, seen: 0 };
const SESSIONS: Sessions = { tabs: [TAB], active: 1, open: true };

function throughFile(run: SavedRun): ConsoleTab | undefined {
  const read = readRunFile(writeRunFile(run));
  return read.ok ? importSessions(read.value.run.consoles)?.tabs[0] : undefined;
}

/** The lines as displayed. */
function displayedLines(tab: ConsoleTab | undefined) {
  return tab?.session.lines.map((line) => {
    const text = line.kind === 'hint' ? formatHint(ENGLISH, line.hint) : line.kind === 'exit' ? line.exit : line.text;
    return [line.at, line.kind === 'said' ? 'hint' : line.kind, text, memberAtLine(tab, line.number)];
  });
}

test('a file has all scrollback, and the calls of each command', () => {
  const restored = throughFile(exportToPlayhead(runAt(LIVE), SESSIONS, ENGLISH));
  expect(displayedLines(restored)).toEqual(displayedLines(TAB));
  expect(restored?.session.finished).toEqual(SESSION.finished);
  expect(restored?.session.lines.filter((line) => 'revision' in line)).toHaveLength(3);
  // It also survives being saved again.
  expect(
    displayedLines(throughFile(exportToPlayhead(runAt(LIVE), restored && { ...SESSIONS, tabs: [restored] }, ENGLISH))),
  ).toEqual(displayedLines(TAB));
});

test('a password that was typed is in no file', () => {
  const file = writeRunFile(exportWholeRun(runAt(LIVE), SESSIONS, ENGLISH));
  expect(file).toContain('User bob created');
  expect(file).not.toContain('hunter2');
});

test('an export to the playhead omits later lines; a whole run includes them', () => {
  const times = (run: SavedRun) => throughFile(run)?.session.lines.map(({ at }) => at);
  expect(times(exportToPlayhead(runAt(199), SESSIONS, ENGLISH))).toEqual([100]);
  expect(times(exportToPlayhead(runAt(200), SESSIONS, ENGLISH))).toEqual([100, 200, 200, 200]);
  expect(times(exportWholeRun(runAt(200), SESSIONS, ENGLISH))).toEqual(SESSION.lines.map(({ at }) => at));
});

test('omits the lines of a command that will be resumed', () => {
  const watching = play([type('watch b', 600), { type: 'started', id: 8 }, print('stdout', 'PUT\nb\n2\n', 700)], SESSION);
  const call = { type: 'call', client: 1, call: 8 } as never; // no other field is read
  const run = { ...runAt(LIVE), journal: () => [{ at: 600, order: 0, action: call }] };
  const [tab] = exportToPlayhead(run, { ...SESSIONS, tabs: [{ ...TAB, session: watching }] }, ENGLISH).consoles.tabs;
  expect(tab?.running).toEqual({ line: 'watch b', calls: [8] });
  expect(tab?.lines.every(({ at }) => at < 600)).toBe(true);
});

test('a link has the newest lines, and none of the logs that a client writes', () => {
  const log = '{"level":"warn","ts":"2026-01-01T00:00:17.345678Z","msg":"retrying of unary invoker failed"}\n';
  const puts = Array.from({ length: 20 }, (_, i) => [
    type(`put a ${i}`, 500 + i),
    print('stdout', 'OK\n', 500 + i),
    end(0, 500 + i),
  ]);
  const failing = [
    type('put a x', 600),
    print('stderr', log, 700),
    print('stderr', 'Error: context deadline exceeded\n', 700),
    end(1, 700),
  ];
  const session = play([...puts.flat(), ...failing], SESSION);
  const link = buildShareLink(
    { encodeRunLink, replaceHiddenPasswords },
    exportToPlayhead(runAt(LIVE), { ...SESSIONS, tabs: [{ ...TAB, session }] }, ENGLISH),
    (address) => address,
  );
  const read = decodeRunLink(link ?? '');
  const lines = read.ok ? read.value.run.consoles.tabs[0]?.lines : undefined;
  expect(lines).toHaveLength(12);
  expect(lines?.slice(-4)).toMatchObject([
    { typed: 'put a 19' },
    { out: 'OK' },
    { typed: 'put a x', exit: 1 },
    { err: 'Error: context deadline exceeded' },
  ]);
});

test('lines never make a link too long for a QR code', () => {
  const run = exportToPlayhead(runAt(LIVE), SESSIONS, ENGLISH);
  const bare = { ...run, consoles: { ...run.consoles, tabs: run.consoles.tabs.map((tab) => ({ ...tab, lines: [] })) } };
  const address = encodeRunLink(bare);
  // The page's own URL leaves just this much space.
  const page = 'x'.repeat(MAX_QR_LENGTH - (address.ok ? address.value.length : 0));
  const linkOf = (saved: SavedRun, before: string) =>
    buildShareLink({ encodeRunLink, replaceHiddenPasswords }, saved, (after) => before + after);
  expect(linkOf(run, '')).not.toBe(linkOf(bare, ''));
  expect(linkOf(run, page)).toBe(linkOf(bare, page));
});
