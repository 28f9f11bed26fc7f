/**
 * Measures the window as the layouts judge it, which is divided by the page's scale. A media query cannot do that, so style sheets
 * read the result from attributes of the root element, as in `[data-window~="phone"]` or `[data-height-below~="560"]`.
 */
import { pageScale, REM } from './pageScale.ts';

export interface WindowSize {
  readonly scale: number;
  /** With `height` in px at scale 1. */
  readonly width: number;
  readonly height: number;
  /** A phone's layout has tabs. In landscape, its cluster stands beside the text. */
  readonly form: 'desktop' | 'portrait' | 'landscape';
}

/** The sizes that style sheets can ask about, px. */
const WIDTH_BREAKPOINTS = [560, 640, 720, 1200, 1600];
const HEIGHT_BREAKPOINTS = [500, 560, 640, 760];

/** Keeps a document at scale 1, because its size was chosen for a slide or an image. */
export function fixScale(root: HTMLElement): void {
  root.dataset.hasFixedScale = '';
}

/** Forces a layout. */
export function measureWindow(root: HTMLElement = document.documentElement): WindowSize {
  const { defaultView, head } = root.ownerDocument;
  const view = defaultView ?? window;
  // base.css leaves the head with the user's default font size.
  const defaultFontSize = Number.parseFloat(view.getComputedStyle(head).fontSize) || REM;
  const scale = 'hasFixedScale' in root.dataset ? 1 : pageScale(view.innerWidth, view.innerHeight, defaultFontSize);
  const width = view.innerWidth / scale;
  const height = view.innerHeight / scale;
  return { scale, width, height, form: formOf(width, height) };
}

function formOf(width: number, height: number): WindowSize['form'] {
  if ((width >= 720 && height >= 560) || (width >= 900 && height >= 460)) return 'desktop';
  return width >= 560 && height < 560 ? 'landscape' : 'portrait';
}

export function applyWindowSize(root: HTMLElement, { scale, width, height, form }: WindowSize): void {
  root.style.fontSize = `${REM * scale}px`;
  root.dataset.window = form === 'desktop' ? form : `phone ${form}`;
  root.dataset.widthBelow = WIDTH_BREAKPOINTS.filter((limit) => width < limit).join(' ');
  root.dataset.heightBelow = HEIGHT_BREAKPOINTS.filter((limit) => height < limit).join(' ');
}

/**
 * Calls the listener whenever the result of `measureWindow` may have changed.
 * @returns a function that ends this
 */
export function onWindowChange(listener: () => void): () => void {
  const subscription = new AbortController();
  const { signal } = subscription;
  window.addEventListener('resize', listener, { signal });
  // No event reports a new default font size, but the user comes back from the browser's settings.
  document.addEventListener('visibilitychange', listener, { signal });
  return () => subscription.abort();
}
