/**
 * The check for overlapping, squeezed and clipped text: on fixed HTML, and in a drill.
 *
 * @covers src/ui/regions/panels/serverLog
 * @covers src/ui/app/layouts/phone
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { openUnseeded } from './helpers.ts';
import { openConsole } from './navigation.ts';
import { findTextDefects } from './textDefects.ts';

const OVER = 'position: absolute; top: 0; left: 0';
const NARROW = 'width: 30px; white-space: nowrap; overflow: hidden';
const LOW = 'height: 20px; overflow: auto';

const CASES: readonly (readonly [html: string, defect?: string])[] = [
  ['one <b>line</b><br>and <button>another</button>'],
  [`sentence<div style="${OVER}">label</div>`, 'overlapping'],
  [`sentence<button data-tone="fault" style="${OVER}; width: 30px; height: 20px"></button>`, 'overlapping'],
  [`sentence<div style="${OVER}" role="menu">item</div>`],
  [`sentence<div style="${OVER}; visibility: hidden">label</div>`],
  ['sentence<div style="position: sticky; margin-top: -20px">label</div>', 'overlapping'],
  ['sentence<div style="position: sticky; margin-top: -20px; background: white">label</div>'],
  ['<svg><text y="20" textLength="40" lengthAdjust="spacingAndGlyphs">a long sentence</text></svg>', 'squeezed'],
  ['<div style="transform: scaleX(0.8)">sentence</div>', 'squeezed'],
  ['<div style="transform: scale(0.8)">sentence</div>'],
  ['<div style="width: 1px; overflow-wrap: anywhere">sentence</div>', 'squeezed'],
  [`<div style="${NARROW}">a long sentence</div>`, 'clipped'],
  [`<div style="${NARROW}; text-overflow: ellipsis">a long sentence</div>`],
  [`<div style="${NARROW}; text-overflow: ellipsis; display: flex">a long sentence</div>`, 'clipped'],
  [`<div style="${LOW}">one<br>two</div>below`, 'clipped'],
  [`<div style="${LOW}" data-says-more>one<br>two</div>1 more line`],
  ['<div style="margin-left: -20px">sentence</div>', 'clipped'],
];

test('the text check tells defects from their remedies', async ({ page }) => {
  for (const [html, defect] of CASES) {
    await page.setContent(`<body style="margin: 0; font: 16px/20px sans-serif">${html}`);
    const kinds = (await page.evaluate(findTextDefects)).map((found) => found.split(' ')[0]);
    expect.soft(kinds, html).toEqual(defect === undefined ? [] : [defect]);
  }
});

test('a drill’s empty server log is readable beside a small phone’s open console', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  await openUnseeded(page, './?drill=pausedLockHolder');
  await page.getByRole('button', { name: 'Hint', exact: true }).click();
  const log = page.locator('[data-panel="memberLog"]');
  await log.getByRole('searchbox').fill('no such line');
  await openConsole(page);
  await expect(log.getByText('No matching lines.')).toBeInViewport({ ratio: 1 });
  await expect.poll(() => page.evaluate(findTextDefects)).toEqual([]);
});
