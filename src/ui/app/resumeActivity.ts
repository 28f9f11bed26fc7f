/** Continues the activity of a run that a reload, Undo, Back or Forward has restored. */
import type { AppServices } from '../core/appContext.tsx';
import type { Activity } from '../core/stores/activity.ts';
import { resumeLesson } from '../learn/lessons/openLesson.ts';

/** After a reload, shows its banner at once. A lesson is continued by `resumeLesson`. */
export async function resumeActivity(app: AppServices, activity: Activity): Promise<void> {
  app.runs.getState().setActivity(activity);
  await resumeTutorial(app);
}

export function resumeRestoredActivities(app: AppServices): void {
  app.runs.subscribe(({ run, isRestored, activity }, before) => {
    if (run === before.run || !isRestored) return;
    (activity.type === 'lesson' ? resumeLesson(app, 'restore') : resumeTutorial(app)).catch(app.actions.reportChunkError);
  });
}

async function resumeTutorial(app: AppServices): Promise<void> {
  const { activity } = app.runs.getState();
  if (activity.type === 'tutorial') void (await import('../learn/tutorial/openRow.ts')).showRow(app, activity.row);
}
