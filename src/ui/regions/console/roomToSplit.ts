/** Measures whether the console has room for two panes. */

/** Side by side, each pane holds a short command. One above the other, as in ConsolePane.module.css, each has a few lines; em. */
const MIN_WIDTH = 32;
const MIN_HEIGHT = 20;

/** Forces a layout. A console that is not displayed yet, as at a lesson's stop, is assumed to have room. */
export function hasRoomToSplit(page: HTMLElement): boolean {
  const box = page.querySelector('[data-region="prompt"]');
  if (box === null || box.clientWidth === 0) return true;
  const em = Number.parseFloat(getComputedStyle(box).fontSize);
  return box.clientWidth >= MIN_WIDTH * em || box.clientHeight >= MIN_HEIGHT * em;
}
