/** Fits the size of an image's iframe to its contents, because nobody can scroll an image. */
import { applyRegionSize } from '../../core/theme/applyTheme.ts';
import type { Box } from '../../regions/stage/geometry/primitives.ts';
import { overflows } from './captureDom.ts';
import type { ImageLayout } from './imageArrangement.ts';

/** The iframe grows in steps of this height, as long as a slide stays legible; px. */
const STEP = 72;
const MAX_HEIGHT = 1080;
/** The widths of the cluster and of the narrowest log that shows a typed range, px. */
const CLUSTER_WIDTH = 656;
const MIN_LOG_WIDTH = 720;
/** The margin below the last row of the log or its table, px. */
const MARGIN = 16;
/** These lists have any length. They show the lines that fit, as on the page. */
const LISTS = '[data-region="changes"], [data-region="events"], [data-panel="memberLog"]';

export function resizeForLog(iframe: HTMLIFrameElement, root: HTMLElement, layout: ImageLayout, logWidth: number): void {
  const columnWidth = Math.max(logWidth, MIN_LOG_WIDTH);
  iframe.width = String(layout === 'log' ? columnWidth : CLUSTER_WIDTH + columnWidth);
  applyRegionSize(root, 'column', columnWidth);
}

/** Enlarges the iframe by a step, in its own proportions, if a region would have to be scrolled. @returns whether it did */
export function enlargeIfCut(iframe: HTMLIFrameElement): boolean {
  const height = Number(iframe.height);
  const elements = [...(iframe.contentDocument?.body.querySelectorAll('main, main *') ?? [])];
  if (height >= MAX_HEIGHT || !elements.some(needsScrolling)) return false;
  iframe.width = String(Math.round((Number(iframe.width) * (height + STEP)) / height));
  iframe.height = String(height + STEP);
  return true;
}

function needsScrolling(element: Element): boolean {
  return getComputedStyle(element).overflow.includes('auto') && overflows(element) && element.closest(LISTS) === null;
}

/** An image of the log ends below its last row. */
export function imageSizeOf(scene: Element): Box {
  const { width, height } = scene.getBoundingClientRect();
  if (!scene.matches('[data-part="log"]')) return { width, height };
  const bottoms = [...scene.querySelectorAll('tr, p')].map((row) => row.getBoundingClientRect().bottom);
  return { width, height: Math.ceil(Math.max(...bottoms)) + MARGIN };
}
