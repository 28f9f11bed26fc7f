/** Moves the selection and the focus between a revision in the Store and its entry in the log. */
import type { RevisionOrigin } from '../../view/index.ts';
import type { AppServices } from './appContext.tsx';

export function showEntryInLog(app: AppServices, { term, index }: RevisionOrigin): void {
  app.selection.getState().select({ type: 'entry', term, index });
  app.storeView.getState().setFocusTarget('entry');
  app.showRegion('log');
}

export function showRevisionInStore(app: AppServices, revision: number): void {
  app.selection.getState().select({ type: 'revision', revision });
  app.storeView.getState().setFocusTarget('bar');
  app.showRegion('store');
}
