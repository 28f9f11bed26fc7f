/** The names of the views, the panels and the console, which several groups of the translations hold. */
import type { Messages } from '../../../i18n/index.ts';
import type { PanelId, ViewId } from './viewIds.ts';

export function viewNamesOf({ log, panels, workbench }: Messages): Readonly<Record<ViewId | PanelId | 'console', string>> {
  return { ...workbench.tabs, ...panels.names, log: log.title, store: workbench.store };
}
