/** Keeps a scrolling box at its end, unless the user has scrolled up or points at it. */
import { useCallback, useEffect, useRef } from 'react';

/** The box has one child, its content. `follow` resumes with the next change of size. */
export function useFollowEnd() {
  const scroller = useRef<HTMLDivElement>(null);
  const state = useRef({ isAtEnd: true, isPointedAt: false, top: 0 }).current;
  useEffect(() => {
    const box = scroller.current;
    if (box === null) return;
    const isFollowing = () => state.isAtEnd && !state.isPointedAt;
    const scroll = () => isFollowing() && box.scrollTo({ top: box.scrollHeight });
    // Dropped rows move the box up, which must not count as the user's scrolling. Its scroll event precedes the animation frame.
    const mutations = new MutationObserver(() => {
      box.style.overflowAnchor = isFollowing() ? 'none' : 'auto';
      state.top = 0;
      requestAnimationFrame(() => {
        state.top = box.scrollTop;
      });
    });
    mutations.observe(box, { childList: true, subtree: true });
    const observer = new ResizeObserver(scroll);
    for (const element of [box, ...box.children]) observer.observe(element);
    const listeners = new AbortController();
    const onScroll = () => {
      // The content may have grown since a scroll to the end, so only a move up ends the following.
      state.isAtEnd = box.scrollHeight - box.clientHeight - box.scrollTop < 4 || (state.isAtEnd && box.scrollTop >= state.top);
      state.top = box.scrollTop;
    };
    const point = (event: Event) => {
      const wasPointedAt = state.isPointedAt;
      state.isPointedAt = event.type === 'pointermove';
      if (wasPointedAt && !state.isPointedAt) scroll();
    };
    box.addEventListener('scroll', onScroll, listeners);
    for (const type of ['pointermove', 'pointerleave']) box.addEventListener(type, point, listeners);
    // A key press means that the user no longer points at a row.
    window.addEventListener('keydown', point, { capture: true, signal: listeners.signal });
    return () => {
      for (const each of [observer, mutations]) each.disconnect();
      listeners.abort();
    };
  }, [state]);
  return { scroller, follow: useCallback(() => Object.assign(state, { isAtEnd: true }), [state]) };
}
