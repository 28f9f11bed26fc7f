/** Opens a row of the tutorial: its lesson, its scene, or the page with everything prepared. */
import { loadRunFormat, openKeptRun, type Run } from '../../workers/index.ts';
import type { House } from '../frame/context.tsx';
import { PHONE } from '../frame/media.ts';
import { sessionsOf } from '../kept/sessions.ts';
import { openLesson } from '../lessons/open.ts';
import type { Sessions } from '../stores/consoles.ts';
import { started } from '../stores/runs.ts';
import { browserShelf } from '../stores/settings.ts';
import { openScene } from '../topbar/scenes.ts';
import type { PageGoal } from './goal.ts';
import { preparedRun } from './prepare.ts';
import { noteVisit } from './progress.ts';
import { ROWS } from './rows.ts';

/** @param number from 1 @param title of its run */
export async function openRow(house: House, number: number, title: string): Promise<void> {
  const row = ROWS[number - 1];
  if (row === undefined) return;
  const { acts, arrivals, desk, runs } = house;
  noteVisit(browserShelf(), ROWS.length, number);
  arrivals.getState().open(undefined);
  desk.setState({ tutorial: number });
  const { opens } = row;
  try {
    if (opens.type === 'lesson') {
      const replaced = runs.getState().run;
      await openLesson(house, opens.id, opens.step);
      if (!isOnPage(house, replaced)) acts.tellOfChange((words) => words.kept.opened(title, []));
      return;
    }
    desk.getState().guide?.close();
    if (opens.type === 'scene') await openScene(house, opens.id, title, true);
    else await openPage(house, opens, title);
  } catch {
    acts.missPart();
  }
}

async function openPage(house: House, goal: PageGoal, title: string): Promise<void> {
  const { acts, arrivals, desk, recent, scheduler } = house;
  const { readRun } = await loadRunFormat();
  const read = readRun(preparedRun(goal, title));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const isPhone = house.media(PHONE).matches;
  const kept = read.value.run;
  const run = openKeptRun(kept);
  house.bringSessions({ run, sessions: typed(sessionsOf(kept.consoles), goal.command ?? '', !isPhone) });
  recent.getState().track(run, { isGuided: true });
  acts.open(run, title, []);
  show(house, goal, isPhone);
  scheduler.wake();
  await started(run);
  if (!isOnPage(house, run)) return;
  if (goal.dialog !== undefined) arrivals.getState().open(goal.dialog);
  // The console is drawn with the next frame. On a phone a keyboard would cover what there is to see.
  else if (goal.command !== undefined && !isPhone) requestAnimationFrame(() => desk.getState().prompt?.focus());
}

function isOnPage({ runs }: House, run: Run): boolean {
  return runs.getState().run === run;
}

/** What is to be seen comes in front. */
function show({ desk, panels }: House, { has = [], follows, panel, tab, command }: PageGoal, isPhone: boolean): void {
  desk.getState().followKey(follows ?? has.at(-1)?.[0] ?? 'name');
  const { open, close, toggle, inspect } = panels.getState();
  for (const other of open) if (other !== panel) close(other);
  if (panel !== undefined && !open.includes(panel)) toggle(panel);
  if (!isPhone) return;
  if (panel !== undefined && panel !== 'keys') inspect(panel);
  // Whoever has something to type begins there.
  desk.getState().setTab(tab ?? (command !== undefined || panel === undefined ? 'stage' : panel === 'keys' ? 'keys' : 'inspect'));
}

/** A line that waits at the prompt of the session in front. */
function typed(sessions: Sessions | undefined, command: string, isOpen: boolean): Sessions | undefined {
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
