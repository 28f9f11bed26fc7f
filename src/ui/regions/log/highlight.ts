/**
 * Linked highlighting. Hovering or selecting a command, its log entry, the revision it created or a watch on its key highlights the
 * related items wherever they are shown.
 */

import { deepEqual } from '../../../base/index.ts';
import { entryOfRevision, entryText, type Frame, logTerm, revisionOfEntry, withHeartbeats } from '../../../view/index.ts';
import { useFrame, useSelection } from '../../core/hooks.ts';
import { markedItemOf, type Selectable } from '../../core/stores/selection.ts';

export interface Highlight {
  /** As `term/index`. */
  readonly entries: readonly string[];
  /** Ids of the calls that proposed the entries. */
  readonly calls: readonly number[];
  /** Revisions that the entries created. */
  readonly revisions: readonly number[];
  /** Keys that the entries changed. */
  readonly keys: readonly string[];
}

const NO_HIGHLIGHT: Highlight = { entries: [], calls: [], revisions: [], keys: [] };
/** Of a message with more entries than this, only the last ones are highlighted. */
const MAX_ENTRIES = 64;

/** The highlight for the hovered item, or else for the selected one. */
export function useHighlight(): Highlight {
  const target = useSelection(({ hovered, selected }) => {
    const item = hovered ?? selected;
    // These relate to no entry, so pointing at them need not render anything.
    return item?.type === 'member' || item?.type === 'link' ? undefined : item;
  });
  return useFrame((frame) => highlightFor(frame, target), deepEqual);
}

export function highlightFor(frame: Frame, item: Selectable | undefined): Highlight {
  const target = markedItemOf(item);
  switch (target?.type) {
    case 'entry':
      return highlightEntries(frame, [target]);
    case 'call': {
      const entry = frame.entryOfCall.get(target.call);
      const highlight = highlightEntries(frame, entry === undefined ? [] : [entry]);
      return { ...highlight, calls: [target.call] };
    }
    case 'revision': {
      const entry = entryOfRevision(frame, target.revision);
      const highlight = highlightEntries(frame, entry === undefined ? [] : [entry]);
      return { ...highlight, revisions: [target.revision] };
    }
    case 'flight':
      return highlightEntries(frame, entriesOf(frame, target.flight));
    default:
      return NO_HIGHLIGHT;
  }
}

export function isHighlighted(
  highlight: Highlight,
  cell: { readonly term: number; readonly index: number; readonly call: number },
  foldsFrom?: number,
): boolean {
  if (cell.term === 0) return false;
  if (foldsFrom !== undefined)
    return highlight.entries.map((id) => Number(id.split('/')[1])).some((index) => index >= foldsFrom && index <= cell.index);
  return highlight.calls.includes(cell.call) || highlight.entries.includes(`${cell.term}/${cell.index}`);
}

interface EntryId {
  readonly term: number;
  readonly index: number;
}

function highlightEntries(frame: Frame, ids: readonly EntryId[]): Highlight {
  const texts = ids.map(({ term, index }) => entryText(frame.texts, term, index));
  return {
    entries: ids.map(({ term, index }) => `${term}/${index}`),
    calls: texts.flatMap((text) => (text === undefined || text.call === 0 ? [] : [text.call])),
    revisions: ids.map(({ term, index }) => revisionOfEntry(frame, term, index)).filter((revision) => revision > 0),
    keys: texts.flatMap((text) => (text?.kind === 'put' || text?.kind === 'delete' ? [text.key] : [])),
  };
}

/** The entries that a MsgApp carries, or the one that an acknowledgement confirms, as in the sender's log. */
function entriesOf(frame: Frame, id: number): readonly EntryId[] {
  const flight = withHeartbeats(frame).flights.find((each) => each.id === id);
  const sender = frame.members[(flight?.from ?? 0) - 1];
  if (flight === undefined || sender === undefined) return [];
  if (flight.kind !== 'append' && flight.kind !== 'ack') return [];
  const count = flight.kind === 'ack' ? 1 : Math.min(flight.count, MAX_ENTRIES);
  const ids: EntryId[] = [];
  for (let index = Math.max(1, flight.index - count + 1); index <= flight.index; index++) {
    const term = logTerm(sender.log, index);
    if (term !== 0) ids.push({ term, index });
  }
  return ids;
}
