/** Shows the decision of a practice exercise in the Rules panel. */
import type { AppServices } from '../../core/appContext.tsx';
import type { PracticeActivity } from '../../core/stores/activity.ts';

export function showDecision(app: AppServices, { member, event }: PracticeActivity): void {
  app.panels.getState().showMember(member);
  app.selection.getState().select({ type: 'event', ref: event });
  app.showPanel('rules');
}
