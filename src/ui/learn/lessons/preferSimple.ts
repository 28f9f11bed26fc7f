/** A user who begins with a lesson or the article is a beginner, and gets Simple unless they have chosen a view. */
import type { AppServices } from '../../core/appContext.tsx';

export function preferSimpleOnFirstVisit({ arrangement, settings }: AppServices): void {
  const { visits, hasChosenView, linkedViewMode, setViewMode } = settings.getState();
  if (visits > 1 || hasChosenView || linkedViewMode !== undefined) return;
  setViewMode('simple');
  arrangement.dispatch({ type: 'preferSimple' });
}
