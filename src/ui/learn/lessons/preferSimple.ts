/** A user who begins with a lesson or the article is a beginner, and gets Simple, unless they have already used the page. */
import { deepEqual } from '../../../base/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { NOTHING_OPENED } from '../../core/arrangement/opened.ts';

export function preferSimpleOnFirstVisit(app: AppServices): void {
  const { visits, hasChosenView, linkedViewMode, setViewMode } = app.settings.getState();
  // A reload counts as a visit, but keeps the first visit's invitation.
  const isFirstVisit = visits <= 1 || app.pageState.getState().isWelcomeOpen;
  if (!isFirstVisit || hasChosenView || linkedViewMode !== undefined || hasUsedPage(app)) return;
  setViewMode('simple');
  app.arrangement.dispatch({ type: 'preferSimple' });
}

function hasUsedPage({ arrangement, recent, runs, settings }: AppServices): boolean {
  const { infoOf, previous } = recent.getState();
  const hasOwnRun = infoOf(runs.getState().run).isEdited || previous !== undefined;
  const hasArranged = !deepEqual(arrangement.opened().own, NOTHING_OPENED);
  return hasOwnRun || hasArranged || settings.getState().isPresentationMode;
}
