/**
 * Printing the cluster. drills.spec.ts prints a dialog.
 *
 * @covers src/ui/app/layouts/printing.css
 * @covers src/ui/app/layouts/printing.ts
 */
import { expect, type Page } from '@playwright/test';
import { test, whileVisible } from './fixtures.ts';
import { openPage, runLine } from './helpers.ts';

for (const { viewport, putCount } of [
  { viewport: { width: 1920, height: 1080 }, putCount: 12 },
  { viewport: { width: 390, height: 844 }, putCount: 0 },
])
  test(`a window of ${viewport.width} px prints as it is shown, on one sheet`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page);
    for (let put = 1; put <= putCount; put++) await runLine(page, `put key${put} value${put}`);
    await expectPrintedAsShown(page);
    await test.step('in a browser that ignores the size in @page', async () => {
      await page.evaluate(() =>
        window.addEventListener('beforeprint', () => {
          const rules = document.adoptedStyleSheets.flatMap((sheet) => [...sheet.cssRules]);
          for (const rule of rules) if (rule instanceof CSSPageRule) rule.style.removeProperty('size');
        }),
      );
      await expectPrintedAsShown(page);
    });
  });

async function expectPrintedAsShown(page: Page): Promise<void> {
  for (const landscape of [false, true]) {
    const recording = await page.evaluateHandle(recordLayouts);
    const pdf = await whileVisible(page, () => page.pdf({ format: 'A4', landscape }));
    const { screen, paper, overflowPx } = await recording.jsonValue();
    expect(paper).toEqual(screen);
    expect(overflowPx).toBeLessThan(1);
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  }
}

/** Runs in the page. Records the size and scroll position of every region and scrolled box, on the screen and on paper. */
function recordLayouts() {
  const boxes = [...document.querySelectorAll('#root *')].filter((box) => box.matches('[data-region]') || box.scrollTop > 0);
  const measure = () => boxes.map((box) => `${box.className}: ${box.clientWidth}×${box.clientHeight} at ${box.scrollTop}`);
  const result = { screen: [''], paper: ['not printed'], overflowPx: 0, media: matchMedia('print') };
  const recordScreen = () => Object.assign(result, { screen: measure() });
  window.addEventListener('beforeprint', recordScreen, { capture: true, once: true });
  result.media.onchange = ({ matches }) => {
    if (!matches) return;
    const sheet = document.documentElement.getBoundingClientRect();
    const content = document.body.getBoundingClientRect();
    result.paper = measure();
    result.overflowPx = Math.max(content.right - sheet.right, content.bottom - sheet.bottom);
  };
  return result;
}
