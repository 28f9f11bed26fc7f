/** Maps between the page's selection and sequence events, for the diagram and the event list. */
import {
  causalCone,
  coneOfEvent,
  eventRefOfRow,
  findAppend,
  findEventAt,
  findEventOfRef,
  findRequest,
  pointOfRef,
  type SequenceEvent,
  type SequenceIndex,
  sequenceEventAt,
} from '../../../view/index.ts';
import { markedItemOf, type Selectable } from '../../core/stores/selection.ts';
import type { DiagramHighlight } from './layout/primitives.ts';

export function selectableOf(event: SequenceEvent): Selectable | undefined {
  if (event.type === 'message') return { type: 'flight', flight: event.flight, sentAt: event.at };
  if (event.type === 'request') return { type: 'call', call: event.call };
  const ref = eventRefOfRow(event.row);
  return ref && { type: 'event', ref };
}

/** The event that stands for a selected item: a call's latest request, or an entry's append at its leader. */
export function idOfSelectable(index: SequenceIndex, selected: Selectable): number | undefined {
  const item = markedItemOf(selected);
  switch (item?.type) {
    case 'flight':
      return findEventAt(index, item.sentAt, (event) => event.type === 'message' && event.flight === item.flight)?.id;
    case 'event':
      return findEventOfRef(index, item.ref)?.id;
    case 'call':
      return findRequest(index, item.call)?.id;
    case 'entry':
      return findAppend(index, item.term, item.index)?.id;
    default:
      return undefined;
  }
}

/** @param id the event that stands for the item, if there is one */
export function highlightOf(index: SequenceIndex, item: Selectable, id: number | undefined): DiagramHighlight | undefined {
  if (item.type === 'member') return { isSelected: () => false, cone: undefined, lane: item.member };
  if (id === undefined) {
    const point = item.type === 'event' ? pointOfRef(index, item.ref) : undefined;
    return point && { isSelected: () => false, cone: causalCone(index, point, point), ...point };
  }
  const event = sequenceEventAt(index, id);
  return {
    isSelected: (other) => other.id === id || isPartOf(other, item),
    // A fault acts through messages that are never sent, which happens-before does not cover.
    cone: event.type === 'fault' ? undefined : coneOfEvent(index, id),
    at: event.at,
  };
}

function isPartOf(event: SequenceEvent, item: Selectable): boolean {
  if (item.type === 'call') return 'call' in event && event.call === item.call;
  if (item.type !== 'entry' || event.type !== 'append') return false;
  return event.term === item.term && event.index <= item.index && item.index < event.index + event.count;
}
