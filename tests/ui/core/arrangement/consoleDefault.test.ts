/** The console is open in a high window, unless the user, a stored run or an activity has decided otherwise. */
import { beforeEach, expect, it, vi } from 'vitest';
import { hasRoomForOpenConsole } from '../../../../src/ui/core/arrangement/consoleDefault.ts';
import { FREE, SCENE } from '../../../../src/ui/core/stores/activity.ts';
import { pageScale } from '../../../../src/ui/core/theme/pageScale.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { LAPTOP, openRun, visit, WIDE } from './page.ts';

const NO_SESSIONS = { tabs: [], active: 1 };

beforeEach(() => {
  vi.stubGlobal('cancelAnimationFrame', () => {});
});

it.each([
  [1920, 919, 16, false],
  [1920, 920, 16, true],
  [1366, 919, 16, false],
  [2560, 1300, 16, true],
  [1920, 945, 24, false],
  [1920, 1300, 24, true],
])('%i×%i with a default font of %i px has room: %s', (width, height, font, expected) => {
  const scale = pageScale(width, height, font);
  expect(hasRoomForOpenConsole({ form: 'desktop', scale, width: width / scale, height: height / scale })).toBe(expected);
});

it('is not stored, and reaches no phone, presentation or activity', () => {
  const page = visit(WIDE);
  const { run } = page.runs.getState();
  page.attachSessions({ run, sessions: { ...NO_SESSIONS, open: undefined } });
  page.dispatch({ type: 'showRegion', region: 'store' });
  expect([page.shown().isConsoleOpen, page.sessions(run)?.open]).toEqual([true, undefined]);
  page.resize({ width: 430, height: 932 });
  expect(page.shown().isConsoleOpen).toBe(false);
  page.resize(WIDE);
  page.runs.getState().setActivity(SCENE);
  expect(page.shown().isConsoleOpen).toBe(false);
  page.runs.getState().setActivity(FREE);
  expect(page.shown().isConsoleOpen).toBe(true);
  page.settings.setState({ isPresentationMode: true });
  expect(page.shown().isConsoleOpen).toBe(false);
});

it('gives way to a user who has closed the console, also in their next cluster, until they reset the layout', () => {
  const page = visit(WIDE);
  page.dispatch({ type: 'setConsoleOpen', isOpen: false });
  page.resize(LAPTOP);
  page.resize(WIDE);
  expect(page.shown().isConsoleOpen).toBe(false);
  replaceRun(page, { run: openRun() });
  expect(page.shown().isConsoleOpen).toBe(false);
  page.dispatch({ type: 'closeAll' });
  expect(page.shown().isConsoleOpen).toBe(true);
});

it('gives way to a stored run, at the start and later', () => {
  const sessions = { ...NO_SESSIONS, open: false };
  const reloaded = visit(WIDE);
  reloaded.attachSessions({ run: reloaded.runs.getState().run, sessions });
  expect(reloaded.shown().isConsoleOpen).toBe(false);
  const page = visit(WIDE);
  replaceRun(page, { run: openRun(), sessions });
  expect(page.shown().isConsoleOpen).toBe(false);
  replaceRun(page, { run: openRun() });
  expect(page.shown().isConsoleOpen).toBe(true);
});
