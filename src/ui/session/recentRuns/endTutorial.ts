/** Ends the tutorial while its run stays on the page. */
import type { AppServices } from '../../core/appContext.tsx';

/**
 * The row's run stops being an exercise, so that "Back to my run" and leaving a lesson return to it. The run of an open lesson stays one.
 * @param keepAs 'own': the user has chosen to continue in this run. 'scene': the user's earlier run can still be restored.
 */
export function endTutorial({ overlay, pageState, recent, runs }: AppServices, keepAs: 'own' | 'scene'): void {
  const { run } = runs.getState();
  const { infoOf, track } = recent.getState();
  const info = infoOf(run);
  if (info.isGuided && pageState.getState().guide === undefined)
    track(run, { ...info, isGuided: false, isScene: keepAs === 'scene' });
  overlay.getState().close('tutorialBar');
}
