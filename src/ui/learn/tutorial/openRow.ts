/** Opens a row of the article's companion: its run, with the view that its text names. */

import { deepEqual } from '../../../base/index.ts';
import { loadScene } from '../../../lessons/index.ts';
import { loadRunFormat, openSavedRun, type SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { exampleCallsOf } from '../../core/run/exampleCalls.ts';
import { FREE, originOf } from '../../core/stores/activity.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { leaveGuidedRuns, replaceRun, suspendActivity } from '../../session/replaceRun.ts';
import { preferSimpleOnFirstVisit } from '../lessons/preferSimple.ts';
import { preparedRun } from './preparedRun.ts';
import { type RowTarget, subjectOfRow, type TutorialRow } from './rows/row.ts';
import { rowWithId } from './rows/table.ts';
import { saveVisit } from './storedProgress.ts';

/** Resolves when the row is on screen, or something else has been opened. Opening the current row starts it over. */
export async function openRow(app: AppServices, row: TutorialRow): Promise<void> {
  const signal = beginOpenRequest(app);
  const activity = { type: 'tutorial', row: row.ids[0] } as const;
  saveVisit(row);
  if (continuesRun(app, row)) app.runs.getState().setActivity({ ...app.runs.getState().activity, ...activity });
  else {
    const title = localize(app.settings.getState().language, row.claim);
    const saved = await loadRun(row.opens, title).catch(app.actions.reportChunkError);
    if (signal.aborted || !saved) return;
    preferSimpleOnFirstVisit(app);
    suspendActivity(app);
    const sessions = importSessions({ ...saved.consoles, isOpen: false });
    replaceRun(app, { run: openSavedRun(saved), activity, sessions, signal });
    app.pageState.getState().followKey(row.opens.puts?.at(-1)?.[0] ?? 'name');
  }
  app.toasts.setState({ current: undefined });
  await showRow(app, activity.row);
}

/** Requests the row's view and speed for the current run, also after a reload. */
export async function showRow({ pageState, runs }: AppServices, id: number): Promise<void> {
  const target = rowWithId(id)?.opens ?? {};
  const { run } = runs.getState();
  pageState.setState({ tutorialSubject: { row: id, subject: subjectOfRow(target), isAboutExhibit: target.exhibit !== undefined } });
  await whenStarted(run);
  if (target.scenario?.firstMemberUrls !== undefined) pageState.setState({ exampleCalls: exampleCallsOf(run) });
  if (target.isRealTime === true) run.setSpeed(1);
}

/** Returns to the user's cluster, as leaving a lesson does. That may be the one on the page, if they have started it. */
export async function endTutorial(app: AppServices): Promise<void> {
  const signal = beginOpenRequest(app);
  const { activity, setActivity } = app.runs.getState();
  if (originOf(activity) === 'own') setActivity(FREE);
  else await leaveGuidedRuns(app, signal);
}

/** The rows about the member that the article installs share one run, and so one transcript. */
function continuesRun({ runs }: AppServices, row: TutorialRow): boolean {
  const { run, activity } = runs.getState();
  const urls = row.opens.scenario?.firstMemberUrls;
  const isOtherRow = activity.type === 'tutorial' && !row.ids.includes(activity.row);
  return isOtherRow && urls !== undefined && deepEqual(urls, run.scenario.firstMemberUrls);
}

async function loadRun(target: RowTarget, title: string): Promise<SavedRun> {
  if (target.scene !== undefined) return { ...(await loadScene(target.scene)), title };
  const read = (await loadRunFormat()).readRun(preparedRun(target, title));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  return read.value.run;
}
