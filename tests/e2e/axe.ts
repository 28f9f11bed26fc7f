/** Accessibility checks with axe-core. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { whileVisible } from './fixtures.ts';

interface AxeScope {
  /** A selector; omitted: the whole page. */
  readonly within?: string | undefined;
  /** Omitted: all default rules. */
  readonly rules?: readonly string[] | undefined;
}

/**
 * Controls that show more than their label: a member or a client on the stage with its state, Search with its shortcut, and the
 * speed menu with the clock. axe would require all of that text in their names.
 */
const SHOWS_MORE_THAN_LABEL =
  '[data-stage-member], [data-client-at], [data-action="search"], [data-menu="speed"] > [data-kind="quiet"]';

/** Fails if axe finds a violation, after lazy components have loaded and animations have finished. */
export async function expectAccessible(page: Page, { within, rules }: AxeScope = {}): Promise<void> {
  const isInjected = await page.evaluate(async () => {
    await window.etcdscope?.whenIdle();
    // A new headline or toast is rendered translucent in one frame, and starts to fade in in the next.
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    await Promise.allSettled(document.getAnimations().map((animation) => animation.finished));
    // axe does not judge the contrast of text on a gradient.
    for (const name of ['--scroll-shadows', '--stage-scroll-shadows', '--sideways-scroll-shadows'])
      document.body.style.setProperty(name, 'none');
    for (const element of document.querySelectorAll<HTMLElement>('body *'))
      if (getComputedStyle(element).backgroundImage === 'none, none') element.style.backgroundImage = 'none';
    // axe does not know the top layer, and would take the page to cover a dialog.
    for (const dialog of document.querySelectorAll('dialog')) dialog.style.zIndex = '9999';
    return 'axe' in window;
  });
  // The defaults cost several times the check itself: every call would compile axe again, open a second page to merge the results
  // of frames, and compute a selector for every element that passes.
  const axe = new AxeBuilder({ page, ...(isInjected ? { axeSource: 'undefined' } : {}) })
    .setLegacyMode()
    .options({ resultTypes: ['violations'] });
  if (within !== undefined) axe.include(within);
  if (rules !== undefined) axe.withRules([...rules]);
  const { violations, passes } = await whileVisible(page, () => axe.analyze());
  const failures: string[] = [];
  for (const { id, nodes } of violations)
    for (const { target, failureSummary } of nodes) {
      const selector = target.join(' ');
      const isExempt = id === 'label-content-name-mismatch' && (await showsMoreThanLabel(page, selector));
      if (!isExempt) failures.push(`${id}: ${selector}: ${failureSummary}`);
    }
  expect(failures).toEqual([]);
  expect(passes.length, 'axe checked something').toBeGreaterThan(0);
}

function showsMoreThanLabel(page: Page, selector: string): Promise<boolean> {
  return page.locator(selector).evaluate((control, exempt) => control.matches(exempt), SHOWS_MORE_THAN_LABEL);
}

/** Checks the light theme with all rules, and then the dark theme, which changes only colours, for contrast. */
export async function expectAccessibleInBothThemes(page: Page, within?: string): Promise<void> {
  const setTheme = (theme: string) => page.evaluate((name) => document.documentElement.setAttribute('data-theme', name), theme);
  await expectAccessible(page, { within });
  await setTheme('dark');
  await expectAccessible(page, { within, rules: ['color-contrast'] });
  await setTheme('light');
}
