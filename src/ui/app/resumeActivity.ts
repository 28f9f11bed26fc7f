/** Continues the activity of a run that a reload, Undo, Back or Forward has restored. */
import type { AppServices } from '../core/appContext.tsx';
import type { Activity } from '../core/stores/activity.ts';
import { whenStarted } from '../core/stores/runs.ts';
import { resumeLesson } from '../learn/lessons/openLesson.ts';
import { showDecision } from '../learn/practice/showDecision.ts';
import { WEB_STORAGE } from '../persistence/storage.ts';
import { suspendActivity } from '../session/replaceRun.ts';

/** After a reload, shows its banner at once. A lesson opens its own views (`resumeLesson`). */
export async function resumeActivity(app: AppServices, activity: Activity): Promise<void> {
  app.runs.getState().setActivity(activity);
  if (activity.type !== 'lesson') await showViews(app);
  // Opening a link in the tab, or another page with `?seed=`, has closed the lesson.
  else if (WEB_STORAGE.lessonPosition.read() === undefined) suspendActivity(app);
}

export function resumeRestoredActivities(app: AppServices): void {
  app.runs.subscribe(({ run, isRestored, activity }, before) => {
    if (run === before.run || !isRestored) return;
    (activity.type === 'lesson' ? resumeLesson(app, 'restore') : showViews(app)).catch(app.actions.reportChunkError);
  });
}

async function showViews(app: AppServices): Promise<void> {
  const { run, activity } = app.runs.getState();
  const [tutorial] = await Promise.all([
    activity.type === 'tutorial' ? import('../learn/tutorial/openRow.ts') : undefined,
    whenStarted(run),
  ]);
  if (app.runs.getState().activity !== activity) return;
  if (activity.type === 'tutorial') tutorial?.resumeRow(app, activity.row);
  if (activity.type === 'practice') showDecision(app, activity);
  if (activity.type === 'mystery') app.showPanel('rules');
}
