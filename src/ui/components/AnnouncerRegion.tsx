/** The live region that the announcer writes to. The page has one, and so has each modal dialog. */
import { useLayoutEffect, useRef } from 'react';
import { attachRegion } from '../core/announcer/announcer.ts';

export function AnnouncerRegion() {
  const region = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => (region.current === null ? undefined : attachRegion(region.current)), []);
  return <div ref={region} className="visually-hidden" aria-live="polite" data-announcer />;
}
