/** Sets the browser's default font size, as its settings do. */
import type { CDPSession, Page } from '@playwright/test';

/** A page keeps one session, because the setting may end with it. */
const sessions = new WeakMap<Page, CDPSession>();

/** It applies from the next load. */
export async function setDefaultFontSize(page: Page, px: number): Promise<void> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page));
  sessions.set(page, session);
  await session.send('Page.setFontSizes', { fontSizes: { standard: px, fixed: px } });
}
