/** The rows of the event list, as a listbox that follows the playhead and shares the page's selection. */
import { type KeyboardEvent, memo, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { formatEvent } from '../../../i18n/index.ts';
import { positionOfId, type SequenceEvent, sequenceEventAt } from '../../../view/index.ts';
import { Button } from '../../components/Button.tsx';
import { VirtualRows } from '../../components/VirtualRows.tsx';
import wholeLines from '../../components/wholeLines.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useRun, useSelection } from '../../core/hooks.ts';
import { termHue } from '../../core/theme/termHue.ts';
import { idOfSelectable, selectableOf } from '../sequence/selection.ts';
import styles from './EventList.module.css';
import type { EventSearch } from './eventSearch.ts';
import { useRevealedRow } from './useRevealedRow.ts';

const PAGE_SIZE = 10;
const BLOCK_SIZES = [9000, 300, 10];

/** @param current the position of the last row up to the playhead; -1 if there is none */
export function EventRows({ search, current }: { readonly search: EventSearch; readonly current: number }) {
  const { index, ids } = search;
  const messages = useMessages();
  const texts = messages.events.list;
  const { showDetails, scheduler, selection } = useApp();
  const run = useRun();
  const listId = useId();
  const list = useRef<HTMLDivElement>(null);
  const rows = useRevealedRow(list);
  const [isFollowing, setFollowing] = useState(true);

  /** The row that the user chose last. Several rows can stand for one selected item, as a request's retries do. */
  const [chosenId, setChosenId] = useState<{ readonly id: number; readonly item: unknown }>();
  const selected = useSelection((state) => state.selected);
  const foundId = useMemo(() => (selected === undefined ? undefined : idOfSelectable(index, selected)), [index, selected]);
  const selectedId = selected !== undefined && chosenId?.item === selected ? chosenId.id : foundId;
  const selectedAt = selectedId === undefined ? -1 : positionOfId(search.ids, selectedId);
  const active = selectedId !== undefined && ids[selectedAt] === selectedId ? selectedAt : -1;

  // During playback the list stays where the user has scrolled it; a seek, a step or a new filter brings it back.
  const currentId = ids[current];
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs only when the playhead's row or the query changes
  useLayoutEffect(() => {
    if (!isFollowing && run.state().playing) return;
    const isActiveNow = active >= 0 && index.columns.at[ids[active] ?? 0] === index.columns.at[currentId ?? 0];
    rows.reveal(isActiveNow ? active : current);
    setFollowing(true);
  }, [currentId, search]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs only when the selection changes
  useLayoutEffect(() => {
    if (active >= 0) rows.reveal(active);
  }, [selectedId]);

  function select(position: number): SequenceEvent | undefined {
    const id = ids[position];
    if (id === undefined) return undefined;
    const event = sequenceEventAt(index, id);
    selection.getState().select(selectableOf(event));
    setChosenId({ id, item: selection.getState().selected });
    return event;
  }

  function open(position: number, seeks: boolean): void {
    const event = select(position);
    if (event === undefined) return;
    if (seeks) run.seek(event.at);
    else showDetails();
    scheduler.wake();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const from = active >= 0 ? active : Math.max(0, current);
    const step = active >= 0 ? 1 : 0;
    const targets: Readonly<Record<string, number>> = {
      ArrowUp: from - step,
      ArrowDown: from + step,
      PageUp: from - PAGE_SIZE,
      PageDown: from + PAGE_SIZE,
      Home: 0,
      End: ids.length - 1,
    };
    const target = targets[event.key];
    if (event.key === 'Enter') open(from, event.shiftKey);
    else if (target !== undefined) {
      const position = Math.max(0, Math.min(ids.length - 1, target));
      select(position);
      rows.reveal(position);
    } else return;
    event.preventDefault();
  }

  return (
    <div className={`${wholeLines.frame} ${styles.container}`}>
      <div
        ref={list}
        className={`${wholeLines.lines} ${styles.rows}`}
        role="listbox"
        tabIndex={0}
        aria-label={texts.title}
        aria-describedby={`${listId}-help`}
        aria-activedescendant={active >= 0 ? `${listId}-${active}` : undefined}
        onKeyDown={onKeyDown}
        onScroll={() => rows.isPlaced() && setFollowing(rows.isVisible(current))}
        onMouseDown={(event) => event.detail > 1 && event.preventDefault()} // a double click would select a word
        onClick={({ target, detail }) => {
          // A drag that selects text for copying also ends in a click.
          if (!(target instanceof Element) || window.getSelection()?.isCollapsed === false) return;
          const position = target.closest('[role="option"]')?.getAttribute('aria-posinset');
          if (position != null) open(Number(position) - 1, detail > 1);
        }}
      >
        <VirtualRows
          start={0}
          end={ids.length}
          idAt={(position) => position}
          blockSizes={BLOCK_SIZES}
          isRequired={(start, end) => rows.isNear(start, end) || (start <= active && active < end)}
          scroller={list}
        >
          {(position) => {
            const id = ids[position] ?? 0;
            const event = sequenceEventAt(index, id, search.query.until);
            return (
              <Row
                key={id}
                domId={`${listId}-${position}`}
                position={position}
                count={ids.length}
                at={event.at}
                sentence={formatEvent(messages, event)}
                hue={termHue('term' in event ? event.term : 0)}
                tone={toneOf(event)}
                when={position > current ? 'later' : position === current ? 'now' : 'earlier'}
                isSelected={position === active}
              />
            );
          }}
        </VirtualRows>
      </div>
      <p id={`${listId}-help`} hidden>
        {texts.help}
      </p>
      {!isFollowing && (
        <Button
          className={styles.follow}
          onClick={() => {
            rows.reveal(current);
            setFollowing(true);
            list.current?.focus({ preventScroll: true });
          }}
        >
          {texts.follow}
        </Button>
      )}
    </div>
  );
}

/** The emphasis of a row, so that the turning points stand out among the messages. */
function toneOf(event: SequenceEvent): RowProps['tone'] {
  if (event.type === 'fault') return event.isHarmful ? 'fault' : 'major';
  if (event.type === 'abort' || ('loss' in event && event.loss !== undefined)) return 'lost';
  return event.kind === 'client' || event.kind === 'role' ? 'major' : undefined;
}

interface RowProps {
  readonly domId: string;
  readonly position: number;
  readonly count: number;
  readonly at: number;
  readonly sentence: string;
  readonly hue: number;
  readonly tone: 'fault' | 'lost' | 'major' | undefined;
  /** Relative to the playhead. */
  readonly when: 'earlier' | 'now' | 'later';
  readonly isSelected: boolean;
}

const Row = memo(function Row({ domId, position, count, at, sentence, hue, tone, when, isSelected }: RowProps) {
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the listbox has the focus, and names its option with aria-activedescendant
    <div
      id={domId}
      className={styles.row}
      role="option"
      aria-selected={isSelected}
      aria-current={when === 'now' ? 'time' : undefined}
      aria-posinset={position + 1}
      aria-setsize={count}
      data-hue={hue}
      data-tone={tone}
      data-when={when}
    >
      <span className={styles.time}>{formatClock(at)}</span> {sentence}
    </div>
  );
});
