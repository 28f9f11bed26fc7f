/** Locates the headline and the list of changes, and finds their sentences by the type of fact. Unit tests check the wording. */
import { expect, type Page } from '@playwright/test';
import type { ClusterActivity } from '../../src/view/index.ts';

export const headline = (page: Page) => page.locator('[data-region="statement"]');
export const largeLine = (page: Page) => headline(page).locator('h2');
export const smallLine = (page: Page) => headline(page).locator('p[data-mode]');

/**
 * Expects the large line to state this type of fact.
 * @param names members, keys or values that it must mention
 */
export async function expectHeadline(page: Page, type: ClusterActivity['type'], ...names: readonly string[]): Promise<void> {
  await expect(headline(page)).toHaveAttribute('data-activity', type);
  await expect(largeLine(page)).toBeVisible();
  for (const name of names) await expect(largeLine(page)).toContainText(name);
}

export const changeList = (page: Page) => page.locator('[data-region="changes"]');
export const changeRows = (page: Page, type: ClusterActivity['type']) => changeList(page).locator(`[data-activity="${type}"]`);
export const nowRow = (page: Page) => changeList(page).locator('[data-now]');
