/**
 * Keeps the focused control in view while a tiny window scrolls the page. The browser does so for Tab, but not for a focus with
 * `preventScroll`, or for a control that a new grid or a longer text has moved.
 */
import { type RefObject, useEffect } from 'react';
import { scrollBoxToShow } from '../../core/rendering/scrollToShow.ts';

/** Only a focus with a ring counts, because a mouse's press must not move the page before its release. */
const FOCUSED = ':focus-visible:not([data-recovered-focus])';

/**
 * @param layout the layout's box
 * @param content when this changes, the page starts again from its top
 */
export function useFocusInView(layout: RefObject<HTMLElement | null>, content: string): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect starts again for new content
  useEffect(() => {
    const page = layout.current?.closest('#root');
    return page && layout.current ? followFocus(page, layout.current) : undefined;
  }, [layout, content]);
}

/** @returns a function that stops following */
function followFocus(page: Element, layout: Element): () => void {
  let request = 0;
  let isNew = true;
  /** A user who has scrolled away from the focus is not brought back by a text that grows. */
  let hasScrolledAway = false;
  let grid: Element | null = null;
  const gridObserver = new ResizeObserver(() => hasScrolledAway || schedule());

  function showFocus(): void {
    if (isNew) page.scrollTop = 0;
    isNew = false;
    hasScrolledAway = false;
    if (page.scrollHeight <= page.clientHeight) return;
    const focused = page.querySelector(FOCUSED);
    if (focused !== null) scrollBoxToShow(page, focused);
    if (grid === layout.firstElementChild) return;
    grid = layout.firstElementChild;
    gridObserver.disconnect();
    if (grid !== null) gridObserver.observe(grid);
  }

  /** The second frame has the layout that results from an event. */
  function schedule(): void {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(() => {
      request = requestAnimationFrame(showFocus);
    });
  }

  function onScroll(): void {
    const box = page.querySelector(FOCUSED)?.getBoundingClientRect();
    hasScrolledAway = box === undefined || box.bottom <= 0 || box.top >= page.clientHeight;
  }

  const listeners = new AbortController();
  const { signal } = listeners;
  for (const type of ['focusin', 'resize']) window.addEventListener(type, schedule, { capture: true, signal });
  page.addEventListener('scroll', onScroll, { signal });
  schedule();
  return () => {
    listeners.abort();
    gridObserver.disconnect();
    cancelAnimationFrame(request);
  };
}
