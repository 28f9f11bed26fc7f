/** The table of the time views. */
import type { ViewRow } from '../../core/disclosureContext.tsx';
import type { TimeView } from '../../core/views/viewIds.ts';

/** A view's label is `workbench.tabs` in the translations, under the same id. */
export const TIME_VIEW_TABLE: Readonly<Record<TimeView, ViewRow>> = {
  timeline: { reveals: 'internals', load: async () => (await import('../timeline/chart/TimelineView.tsx')).TimelineView },
  sequence: { reveals: 'internals', load: async () => (await import('../sequence/SequenceDiagram.tsx')).SequenceDiagram },
  events: { reveals: 'internals', load: async () => (await import('../events/EventList.tsx')).EventList },
  history: { reveals: 'internals', load: async () => (await import('../history/ClientHistory.tsx')).ClientHistory },
};
