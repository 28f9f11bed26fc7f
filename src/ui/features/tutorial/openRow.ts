/** Opens a row of the tutorial: a lesson step, a scene, or a prepared cluster with a command typed in. */
import { loadRunFormat, openSavedRun, type Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { Sessions } from '../../core/stores/consoles.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { PHONE } from '../../core/theme/mediaQueries.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { openScene } from '../scenes/openScene.ts';
import { preparedRun } from './preparedRun.ts';
import type { PageTarget } from './rowTarget.ts';
import { saveVisit } from './storedProgress.ts';
import { ROWS } from './tutorialRows.ts';

/** @param number counted from 1 @param title the title for its run */
export async function openRow(app: AppServices, number: number, title: string): Promise<void> {
  const row = ROWS[number - 1];
  if (row === undefined) return;
  const { actions, overlay, pageState, runs } = app;
  saveVisit(ROWS.length, number);
  overlay.getState().close('tutorial');
  overlay.getState().open('tutorialBar', { number });
  const { opens } = row;
  try {
    if (opens.type === 'lesson') {
      const replaced = runs.getState().run;
      await openLesson(app, opens.id, opens.step);
      if (!isOnPage(app, replaced)) actions.announceReplacement((messages) => messages.persistence.opened(title, []));
      return;
    }
    pageState.getState().guide?.close();
    if (opens.type === 'scene') await openScene(app, opens.id, title, { isGuided: true });
    else await openPage(app, opens, title);
  } catch {
    actions.reportChunkError();
  }
}

async function openPage(app: AppServices, target: PageTarget, title: string): Promise<void> {
  const { actions, overlay, pageState, recent, scheduler } = app;
  const { readRun } = await loadRunFormat();
  const read = readRun(preparedRun(target, title));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const isPhone = app.media(PHONE).matches;
  const kept = read.value.run;
  const run = openSavedRun(kept);
  app.attachSessions({ run, sessions: withCommand(importSessions(kept.consoles), target.command ?? '', !isPhone) });
  recent.getState().track(run, { isGuided: true });
  actions.open(run, title, []);
  show(app, target, isPhone);
  scheduler.wake();
  await whenStarted(run);
  if (!isOnPage(app, run)) return;
  if (target.dialog !== undefined) overlay.getState().open(target.dialog);
  // The console renders in the next frame. On a phone the on-screen keyboard would cover the cluster.
  else if (target.command !== undefined && !isPhone) requestAnimationFrame(() => pageState.getState().prompt?.focus());
}

function isOnPage({ runs }: AppServices, run: Run): boolean {
  return runs.getState().run === run;
}

/** Opens the row's panel and tab, and follows its key. */
function show({ pageState, panels }: AppServices, { puts = [], follows, panel, tab, command }: PageTarget, isPhone: boolean): void {
  pageState.getState().followKey(follows ?? puts.at(-1)?.[0] ?? 'name');
  const { open, close, toggle, inspect } = panels.getState();
  for (const other of open) if (other !== panel) close(other);
  if (panel !== undefined && !open.includes(panel)) toggle(panel);
  if (!isPhone) return;
  if (panel !== undefined && panel !== 'keys') inspect(panel);
  // A row with a command starts on the tab that has the console.
  pageState
    .getState()
    .setTab(tab ?? (command !== undefined || panel === undefined ? 'stage' : panel === 'keys' ? 'keys' : 'inspect'));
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
