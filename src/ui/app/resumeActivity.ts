/** Continues the stored activity after a reload. */
import type { AppServices } from '../core/appContext.tsx';
import { type Activity, GUIDED_RUN } from '../core/stores/activity.ts';
import { whenStarted } from '../core/stores/runs.ts';
import { showDecision } from '../learn/practice/showDecision.ts';
import { WEB_STORAGE } from '../persistence/storage.ts';

/** Shows its banner at once, and its views when the run has started. A lesson opens its own views (`resumeLesson`). */
export async function resumeActivity(app: AppServices, activity: Activity): Promise<void> {
  const { run, setActivity } = app.runs.getState();
  // Opening a link in the tab, or another page with `?seed=`, has closed the lesson.
  setActivity(activity.type === 'lesson' && WEB_STORAGE.lessonPosition.read() === undefined ? GUIDED_RUN : activity);
  const [tutorial] = await Promise.all([
    activity.type === 'tutorial' ? import('../learn/tutorial/openRow.ts') : undefined,
    whenStarted(run),
  ]);
  if (app.runs.getState().activity !== activity) return;
  if (activity.type === 'tutorial') tutorial?.resumeRow(app, activity.row);
  if (activity.type === 'practice') showDecision(app, activity);
  if (activity.type === 'mystery') app.showPanel('rules');
}
