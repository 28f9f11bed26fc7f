/** Scrolls an element for a key that was pressed outside it. The browser scrolls only the ancestors of the focused element. */

const LINE_PX = 40;
/** A page keeps some of the previous one in view. */
const PAGE_SHARE = 0.875;

/** Returns whether the element has moved. */
export function scrollByKey(element: HTMLElement, key: string): boolean {
  const page = element.clientHeight * PAGE_SHARE;
  const distances: Readonly<Record<string, number>> = {
    ArrowUp: -LINE_PX,
    ArrowDown: LINE_PX,
    PageUp: -page,
    PageDown: page,
    Home: -element.scrollHeight,
    End: element.scrollHeight,
  };
  const before = element.scrollTop;
  element.scrollTop += distances[key] ?? 0;
  return element.scrollTop !== before;
}
