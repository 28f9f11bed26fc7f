/** The table of panels, from which the rail, the sidebar and the phone's tabs are built. */
import type { ComponentType } from 'react';
import type { PanelId } from '../../core/stores/panels.ts';

interface PanelDefinition {
  /** SVG path data for a 20 × 20 outline. */
  readonly icon: string;
  /** Imports the component. Each panel is a chunk of its own, loaded when it is first opened. */
  load(): Promise<ComponentType>;
}

/** A panel's labels are `panels.names` and `panels.short` in the translations, under the same id. */
export const PANEL_TABLE: Readonly<Record<PanelId, PanelDefinition>> = {
  inspector: {
    icon: 'M14.5 8.7a5.8 5.8 0 1 1-11.6 0a5.8 5.8 0 0 1 11.6 0M13 13l4.5 4.5M6.2 7.2h5M6.2 10.2h3',
    load: async () => (await import('./inspector/InspectorPanel.tsx')).InspectorPanel,
  },
  memberLog: {
    icon: 'M2.5 4.5h4M9 4.5h8.5M2.5 10h4M9 10h6M2.5 15.5h4M9 15.5h7.5',
    load: async () => (await import('./serverLog/ServerLogPanel.tsx')).ServerLogPanel,
  },
  invariants: {
    icon: 'M10 2l6.5 2.5v5c0 4-2.7 7-6.5 8.5c-3.8-1.5-6.5-4.5-6.5-8.5v-5zM7 10l2.2 2.2L13.2 8',
    load: async () => (await import('./invariants/InvariantsPanel.tsx')).InvariantsPanel,
  },
  rules: {
    icon: 'M2.5 5l1.5 1.5L6.5 3.5M2.5 10.5L4 12l2.5-3M9.5 5h8M9.5 10.5h8M3.5 16h1.5M9.5 16h8',
    load: async () => (await import('./rules/RulesPanel.tsx')).RulesPanel,
  },
};
