/** Opens a row of the tutorial: a lesson step, a scene, or a prepared cluster with a command typed in. */
import { loadRunFormat, openKeptRun, type Run } from '../../../workers/index.ts';
import type { House } from '../../core/appContext.tsx';
import { PHONE } from '../../core/theme/mediaQueries.ts';
import { sessionsOf } from '../../persistence/importExport/importSessions.ts';
import { openLesson } from '../lessons/openLesson.ts';
import type { Sessions } from '../../core/stores/consoles.ts';
import { started } from '../../core/stores/runs.ts';
import { browserShelf } from '../../core/stores/settings.ts';
import { openScene } from '../../regions/topbar/sceneMenuItems.ts';
import type { PageGoal } from './rowTarget.ts';
import { preparedRun } from './preparedRun.ts';
import { noteVisit } from './storedProgress.ts';
import { ROWS } from './tutorialRows.ts';

/** @param number counted from 1 @param title the title for its run */
export async function openRow(app: House, number: number, title: string): Promise<void> {
  const row = ROWS[number - 1];
  if (row === undefined) return;
  const { acts, arrivals, desk, runs } = app;
  noteVisit(browserShelf(), ROWS.length, number);
  arrivals.getState().open(undefined);
  desk.setState({ tutorial: number });
  const { opens } = row;
  try {
    if (opens.type === 'lesson') {
      const replaced = runs.getState().run;
      await openLesson(app, opens.id, opens.step);
      if (!isOnPage(app, replaced)) acts.tellOfChange((messages) => messages.kept.opened(title, []));
      return;
    }
    desk.getState().guide?.close();
    if (opens.type === 'scene') await openScene(app, opens.id, title, true);
    else await openPage(app, opens, title);
  } catch {
    acts.missPart();
  }
}

async function openPage(app: House, target: PageGoal, title: string): Promise<void> {
  const { acts, arrivals, desk, recent, scheduler } = app;
  const { readRun } = await loadRunFormat();
  const read = readRun(preparedRun(target, title));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const isPhone = app.media(PHONE).matches;
  const kept = read.value.run;
  const run = openKeptRun(kept);
  app.bringSessions({ run, sessions: withCommand(sessionsOf(kept.consoles), target.command ?? '', !isPhone) });
  recent.getState().track(run, { isGuided: true });
  acts.open(run, title, []);
  show(app, target, isPhone);
  scheduler.wake();
  await started(run);
  if (!isOnPage(app, run)) return;
  if (target.dialog !== undefined) arrivals.getState().open(target.dialog);
  // The console renders in the next frame. On a phone the on-screen keyboard would cover the cluster.
  else if (target.command !== undefined && !isPhone) requestAnimationFrame(() => desk.getState().prompt?.focus());
}

function isOnPage({ runs }: House, run: Run): boolean {
  return runs.getState().run === run;
}

/** Opens the row's panel and tab, and follows its key. */
function show({ desk, panels }: House, { has = [], follows, panel, tab, command }: PageGoal, isPhone: boolean): void {
  desk.getState().followKey(follows ?? has.at(-1)?.[0] ?? 'name');
  const { open, close, toggle, inspect } = panels.getState();
  for (const other of open) if (other !== panel) close(other);
  if (panel !== undefined && !open.includes(panel)) toggle(panel);
  if (!isPhone) return;
  if (panel !== undefined && panel !== 'keys') inspect(panel);
  // A row with a command starts on the tab that has the console.
  desk.getState().setTab(tab ?? (command !== undefined || panel === undefined ? 'stage' : panel === 'keys' ? 'keys' : 'inspect'));
}

/** Puts a command into the active session's prompt without running it. */
function withCommand(sessions: Sessions | undefined, command: string, isOpen: boolean): Sessions | undefined {
  return (
    sessions && {
      ...sessions,
      open: isOpen && command !== '',
      tabs: sessions.tabs.map((tab) =>
        tab.client === sessions.active ? { ...tab, session: { ...tab.session, input: command } } : tab,
      ),
    }
  );
}
