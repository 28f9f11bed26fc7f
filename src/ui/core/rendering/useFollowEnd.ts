/**
 * Keeps a scrolling box at its end, unless the user has scrolled up. It reads and sets the scroll position in a ResizeObserver's
 * callback, where the layout is up to date.
 */
import { useCallback, useLayoutEffect, useRef } from 'react';

interface FollowState {
  isAtEnd: boolean;
  isPointedAt: boolean;
  /** The scroll position after the latest update; px. */
  top: number;
  revealed?: { readonly id: string; readonly isLast: boolean } | undefined;
  /** Makes the observer report after the next layout. */
  requestUpdate(): void;
}

interface FollowOptions {
  /** The box returns to its end when this becomes true. It must be false while the box is not mounted. */
  readonly isEnabled?: boolean;
  /** The box stands still while the user points at it. */
  readonly pausesUnderPointer?: boolean;
}

export function useFollowEnd<E extends HTMLElement>({ isEnabled = true, pausesUnderPointer = false }: FollowOptions) {
  const scroller = useRef<E>(null);
  const state = useRef<FollowState>({ isAtEnd: true, isPointedAt: false, top: 0, requestUpdate() {} }).current;
  useLayoutEffect(() => {
    const box = scroller.current;
    if (box === null || !isEnabled) return;
    Object.assign(state, { isAtEnd: true, top: 0 });
    const observer = new ResizeObserver(() => {
      const { revealed, top } = state;
      if (revealed) document.getElementById(revealed.id)?.scrollIntoView({ block: 'nearest' });
      const showsEnd = box.scrollHeight - box.clientHeight - box.scrollTop < 1.5;
      // A user who scrolls down to the end wants to follow, although the pointer is on the list.
      if (showsEnd && !state.isAtEnd) state.isPointedAt = false;
      // The content may have grown since a scroll to the end, so only a move up ends the following.
      const hasMovedUp = box.scrollTop < top;
      state.isAtEnd = showsEnd || (revealed?.isLast ?? (state.isAtEnd && !hasMovedUp));
      if (state.isAtEnd && !state.isPointedAt && !hasMovedUp) box.scrollTo({ top: box.scrollHeight });
      state.revealed = undefined;
      state.top = box.scrollTop;
    });
    state.requestUpdate = () => {
      observer.disconnect();
      // Content that wraps differently resizes the first child, though it adds no node.
      for (const element of [box, box.firstElementChild ?? box]) observer.observe(element);
    };
    state.requestUpdate();
    // Dropped rows move the box up, which must not count as the user's scrolling.
    const mutations = new MutationObserver(() => {
      state.top = 0;
      state.requestUpdate();
    });
    mutations.observe(box, { childList: true, subtree: true });
    const listeners = new AbortController();
    const point = (event: Event) => {
      const wasPointedAt = state.isPointedAt;
      state.isPointedAt = pausesUnderPointer && event.type === 'pointermove';
      if (wasPointedAt && !state.isPointedAt) state.requestUpdate();
    };
    box.addEventListener('scroll', state.requestUpdate, listeners);
    for (const type of ['pointermove', 'pointerleave']) box.addEventListener(type, point, listeners);
    // A key press means that the user no longer points at a row.
    window.addEventListener('keydown', point, { capture: true, signal: listeners.signal });
    return () => {
      for (const each of [observer, mutations]) each.disconnect();
      listeners.abort();
    };
  }, [state, isEnabled, pausesUnderPointer]);
  return {
    scroller,
    /** Resumes the following with the next change of the content. */
    follow: useCallback(() => Object.assign(state, { isAtEnd: true }), [state]),
    /** Scrolls to an element once it is rendered. The last one resumes the following. */
    reveal(id: string, isLast: boolean): void {
      state.revealed = { id, isLast };
      state.requestUpdate();
    },
  };
}
