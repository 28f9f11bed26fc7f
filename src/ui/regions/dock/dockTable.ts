/** The table of the dock's views: its tabs other than the console, whose prompt is always visible. */
import type { ComponentType } from 'react';
import type { DockView } from '../../core/stores/settings.ts';

/** Imports each view's component, which fills the dock. Its label is `workbench.tabs` in the translations, under the same id. */
export const DOCK_TABLE: Readonly<Record<DockView, () => Promise<ComponentType>>> = {
  timeline: async () => (await import('./TimelineLanes.tsx')).TimelineLanes,
  sequence: async () => (await import('../sequence/SequenceDiagram.tsx')).SequenceDiagram,
  events: async () => (await import('../events/EventList.tsx')).EventList,
  history: async () => (await import('../history/ClientHistory.tsx')).ClientHistory,
};
