/** What a reader sees of a scrolling box, for Chromium's tests and for those of tests/browsers. */

/**
 * Runs in the page. Waits until a smooth scroll has ended, and returns the first visible row with its distance from the box's top.
 */
export async function settledView(rowSelector: string): Promise<{ id: string; text: string; top: number }> {
  const rowsNow = () => [...document.querySelectorAll<HTMLElement>(rowSelector)];
  let box = rowsNow()[0]?.parentElement;
  while (box && getComputedStyle(box).overflowY !== 'auto') box = box.parentElement;
  if (!box) throw new Error(`${rowSelector} is in no scrolling box`);
  for (let stillFrames = 0; stillFrames < 6;) {
    const before = box.scrollTop;
    await new Promise(requestAnimationFrame);
    stillFrames = box.scrollTop === before ? stillFrames + 1 : 0;
  }
  const { top } = box.getBoundingClientRect();
  const row = rowsNow().find((each) => each.getBoundingClientRect().bottom > top + 2);
  if (row === undefined) throw new Error(`no ${rowSelector} is visible`);
  return { id: row.dataset.line ?? row.id, text: row.textContent, top: Math.round(row.getBoundingClientRect().top - top) };
}
