/** The table of panels, from which the sidebar and the phone's tabs are built. */
import type { ViewRow } from '../../core/disclosureContext.tsx';
import type { PanelId } from '../../core/views/viewIds.ts';

/** A panel's label is `panels.names` in the translations, under the same id. */
export const PANEL_TABLE: Readonly<Record<PanelId, ViewRow>> = {
  inspector: { reveals: 'internals', load: async () => (await import('./inspector/InspectorPanel.tsx')).InspectorPanel },
  memberLog: { reveals: 'nothing', load: async () => (await import('./serverLog/ServerLogPanel.tsx')).ServerLogPanel },
  invariants: { reveals: 'internals', load: async () => (await import('./invariants/InvariantsPanel.tsx')).InvariantsPanel },
  rules: { reveals: 'internals', load: async () => (await import('./rules/RulesPanel.tsx')).RulesPanel },
};
