/** The prompt's suggestions: one row that is a single tab stop, or after Tab a list that screen readers announce. */
import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { isolateBidiControls } from '../../../components/isolateBidiControls.tsx';
import { joinSentences } from '../../../core/announcer/announcer.ts';
import { useAnnouncement } from '../../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../../core/appContext.tsx';
import styles from './SuggestionRow.module.css';
import type { LineEditor } from './useLineEditor.ts';

/** Before Tab lists them all. */
const MAX_SHOWN = 12;
/** Tab steps through the others. */
const MAX_ANNOUNCED = 12;

/**
 * The row shows in an empty, idle console, and once it has something to complete. It then keeps its height until the line is
 * entered or erased, so that the output does not move with each word.
 */
export function useHasSuggestionRow({ tab: { session }, items, isListed }: LineEditor): boolean {
  const [wasCompleting, setCompleting] = useState(false);
  const isCompleting = session.input !== '' && (wasCompleting || (items.length > 0 && session.historyAt === undefined));
  if (isCompleting !== wasCompleting) setCompleting(isCompleting);
  const isUnused = session.lines.length === 0 && session.running === undefined;
  return isListed || isCompleting || (isUnused && items.length > 0);
}

export function SuggestionRow({ editor }: { readonly editor: LineEditor }) {
  const { items, isListed, current, inputRef } = editor;
  const messages = useMessages().console;
  const row = useRef<HTMLDivElement>(null);
  const isScrolled = useRef(false);
  const shown = isListed ? items : items.slice(0, MAX_SHOWN);
  const names = items.slice(0, MAX_ANNOUNCED).map(({ text }) => text);
  useAnnouncement(isListed && (current?.text ?? joinSentences([messages.completions(items.length), names.join(', ')])));

  // Scrolling forces a layout, so most keystrokes skip it.
  // biome-ignore lint/correctness/useExhaustiveDependencies: other suggestions are shown from their start
  useLayoutEffect(() => {
    const marked = row.current?.querySelector<HTMLElement>('[aria-current="true"]');
    if (marked || isScrolled.current) row.current?.scrollTo(marked?.offsetLeft ?? 0, marked?.offsetTop ?? 0);
  }, [current, items[0]?.text]);

  function onKeyDown(event: KeyboardEvent<HTMLButtonElement>): void {
    const { key, currentTarget } = event;
    const neighbour = { ArrowLeft: currentTarget.previousSibling, ArrowRight: currentTarget.nextSibling }[key];
    if (neighbour === undefined && key !== 'Escape') return;
    event.stopPropagation();
    if (neighbour === undefined) inputRef.current?.focus();
    else if (neighbour instanceof HTMLButtonElement) neighbour.focus();
  }

  return (
    <div
      ref={row}
      className={styles.row}
      data-suggestions
      data-listed={isListed || undefined}
      role="toolbar"
      aria-label={isListed ? messages.completions(items.length) : messages.suggestions}
      onScroll={({ currentTarget }) => {
        isScrolled.current = currentTarget.scrollLeft > 0;
      }}
    >
      {shown.map((item, at) => (
        <button
          key={item.text}
          type="button"
          tabIndex={at === 0 ? 0 : -1}
          className={styles.item}
          translate="no"
          aria-current={item === current}
          // The input keeps the focus, and so a phone its keyboard.
          onMouseDown={(event) => event.preventDefault()}
          onKeyDown={onKeyDown}
          onClick={() => editor.pick(item)}
        >
          {isolateBidiControls(item.text)}
          {item.note !== undefined && <span className={styles.note}> {item.note}</span>}
        </button>
      ))}
      {items.length > shown.length && <span aria-hidden="true">…</span>}
    </div>
  );
}
