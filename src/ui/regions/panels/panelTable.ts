/** The table of panels, from which the sidebar and the phone's tabs are built. */
import type { ComponentType } from 'react';
import type { PanelId } from '../../core/stores/panels.ts';

/** Imports each panel's component, a chunk of its own. Its label is `panels.names` in the translations, under the same id. */
export const PANEL_TABLE: Readonly<Record<PanelId, () => Promise<ComponentType>>> = {
  inspector: async () => (await import('./inspector/InspectorPanel.tsx')).InspectorPanel,
  memberLog: async () => (await import('./serverLog/ServerLogPanel.tsx')).ServerLogPanel,
  invariants: async () => (await import('./invariants/InvariantsPanel.tsx')).InvariantsPanel,
  rules: async () => (await import('./rules/RulesPanel.tsx')).RulesPanel,
};
