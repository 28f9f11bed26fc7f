/** Listens to the announcer in a component test. */
import { onTestFinished, vi } from 'vitest';
import { attachRegion } from '../../src/ui/core/announcer/announcer.ts';

/** Attaches a live region until the test ends. Returns the list of its announcements, which grows. */
export function listenToAnnouncer(): string[] {
  const announcements: string[] = [];
  const region = document.createElement('div');
  vi.spyOn(region, 'append').mockImplementation((paragraph) => void announcements.push((paragraph as Element).textContent));
  onTestFinished(attachRegion(region));
  return announcements;
}
