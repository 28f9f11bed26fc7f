/** The table of the dock's views: its tabs other than the console, whose prompt is always visible. */
import type { ViewRow } from '../../core/disclosureContext.tsx';
import type { DockView } from '../../core/views/viewIds.ts';

/** A view fills the dock. Its label is `workbench.tabs` in the translations, under the same id. */
export const DOCK_TABLE: Readonly<Record<DockView, ViewRow>> = {
  timeline: { reveals: 'internals', load: async () => (await import('./TimelineLanes.tsx')).TimelineLanes },
  sequence: { reveals: 'internals', load: async () => (await import('../sequence/SequenceDiagram.tsx')).SequenceDiagram },
  events: { reveals: 'internals', load: async () => (await import('../events/EventList.tsx')).EventList },
  history: { reveals: 'internals', load: async () => (await import('../history/ClientHistory.tsx')).ClientHistory },
};
