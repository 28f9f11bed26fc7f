/** Walks all Tab stops of the page, and reports those whose focus a user could not see or hear. */
import type { Page } from '@playwright/test';

const MAX_STOPS = 150;

interface TabStop {
  /** The start of the element's markup. */
  readonly markup: string;
  readonly defects: readonly string[];
  /** The walk has been here before. */
  readonly isRepeated: boolean;
  readonly isFirst: boolean;
}

declare global {
  interface Window {
    tabStops?: Element[];
  }
}

/** Presses Tab until the focus returns to the stop at which it began. @returns the defects, each with its element */
export async function walkTabStops(page: Page): Promise<string[]> {
  const devtools = await page.context().newCDPSession(page);
  const nameOfFocused = async (): Promise<string> => {
    const { objectId = '' } = (await devtools.send('Runtime.evaluate', { expression: 'document.activeElement' })).result;
    const { nodes } = await devtools.send('Accessibility.getPartialAXTree', { objectId, fetchRelatives: false });
    return String(nodes[0]?.name?.value ?? '').trim();
  };
  await page.evaluate(() => Object.assign(window, { tabStops: [] }));
  const found: string[] = [];
  for (let presses = 0; presses < MAX_STOPS; presses++) {
    await page.keyboard.press('Tab');
    const stop = await page.evaluate(inspectFocused);
    // Between the last stop and the first, the focus is in the browser's own controls.
    if (stop === undefined) continue;
    if (stop.isRepeated) {
      await devtools.detach();
      return stop.isFirst && presses > 2 ? found : [...found, `a trap: ${stop.markup}`];
    }
    const defects = (await nameOfFocused()) === '' ? [...stop.defects, 'no name'] : stop.defects;
    found.push(...defects.map((defect) => `${defect}: ${stop.markup}`));
  }
  return [...found, 'the walk does not end'];
}

/** Runs in the page. */
async function inspectFocused(): Promise<TabStop | undefined> {
  await new Promise(requestAnimationFrame);
  const element = document.activeElement;
  if (element === null || element === document.body) return undefined;
  const position = window.tabStops?.indexOf(element) ?? -1;
  window.tabStops?.push(element);

  const box = element.getBoundingClientRect();
  const left = Math.max(box.left, 0);
  const top = Math.max(box.top, 0);
  const width = Math.min(box.right, innerWidth) - left;
  const height = Math.min(box.bottom, innerHeight) - top;
  const isHit = (x: number, y: number) => element.contains(document.elementFromPoint(left + x * width, top + y * height));
  const shares = [0.5, 0.1, 0.3, 0.7, 0.9];
  const isUncovered = shares.some((x) => shares.some((y) => isHit(x, y)));
  const isOpaque = (each: Element | null): boolean =>
    each === null || each === document.documentElement || (getComputedStyle(each).opacity !== '0' && isOpaque(each.parentElement));

  // A ring may be drawn by the element, by a part of it, or by a frame around it.
  const hasOutline = (each: Element | null | undefined, pseudo?: string) => {
    const style = each && getComputedStyle(each, pseudo);
    return style != null && style.outlineStyle !== 'none' && Number.parseFloat(style.outlineWidth) >= 1;
  };
  const probe = document.body.appendChild(document.createElement('i'));
  probe.style.color = 'var(--focus)';
  const focusColour = getComputedStyle(probe).color;
  probe.remove();
  const usesFocusColour = (each: Element, pseudo?: string) => {
    const { stroke, boxShadow, borderTopColor, backgroundColor, display } = getComputedStyle(each, pseudo);
    return display !== 'none' && [stroke, boxShadow, borderTopColor, backgroundColor].join().includes(focusColour);
  };
  // The open console marks its line with a bar.
  const hasBar = (each: Element | null | undefined) => each && Number.parseFloat(getComputedStyle(each).borderLeftWidth) >= 3;
  const frames = [element.parentElement, element.parentElement?.parentElement, element.parentElement?.parentElement?.parentElement];
  const hasRing = [element, ...element.querySelectorAll('*'), ...frames].some(
    (each) =>
      each && [undefined, '::before', '::after'].some((pseudo) => hasOutline(each, pseudo) || usesFocusColour(each, pseudo)),
  );

  const defects = [
    (width <= 1 || height <= 1) && 'no visible box',
    !isOpaque(element) && 'transparent',
    !isUncovered && 'covered',
    !hasRing && !(element instanceof HTMLInputElement && frames.some(hasBar)) && 'no focus indicator',
  ].filter((defect) => defect !== false);
  return { markup: element.outerHTML.slice(0, 160), defects, isRepeated: position >= 0, isFirst: position === 0 };
}
