/** Reads the announcements that a screen reader would get. */
import type { BrowserContext, Page } from '@playwright/test';

declare global {
  interface Window {
    announcements?: string[];
  }
}

/** Records each announcement instead of showing it in the live region, where it would be a second match for a test's text. */
export async function recordAnnouncements(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    const announcements: string[] = [];
    window.announcements = announcements;
    const { append } = Element.prototype;
    Element.prototype.append = function (...nodes) {
      if (!this.hasAttribute('data-announcer')) append.apply(this, nodes);
      else announcements.push(...nodes.map((node) => (typeof node === 'string' ? node : (node.textContent ?? ''))));
    };
  });
}

/** All announcements since the page loaded. */
export const announcementsOf = (page: Page) => page.evaluate(() => window.announcements ?? []);

export const lastAnnouncement = async (page: Page) => (await announcementsOf(page)).at(-1);
