/** Replaces `scrollIntoView`, which also scrolls clipped ancestors and an embedding page. */

/** Scrolls the nearest scrolling box up or down, as little as possible. An element that is taller than the box shows its top. */
export function scrollToShow(element: Element | null | undefined): void {
  if (element == null) return;
  let box = element.parentElement;
  while (box !== null && !isScrollable(box)) box = box.parentElement;
  if (box !== null) scrollBoxToShow(box, element);
}

/** The same for a given box around the element. */
export function scrollBoxToShow(box: Element, element: Element): void {
  const { top, bottom } = element.getBoundingClientRect();
  const boxTop = box.getBoundingClientRect().top + box.clientTop;
  const hiddenBelow = Math.max(0, bottom - boxTop - box.clientHeight);
  box.scrollTop += Math.min(top - boxTop, hiddenBelow);
}

function isScrollable(box: Element): boolean {
  return box.scrollHeight > box.clientHeight && ['auto', 'scroll'].includes(getComputedStyle(box).overflowY);
}
