/** Decides whether the window is high enough for a console that is open while the user has neither opened nor closed it. Pure. */
import { pageScale, REM } from '../theme/pageScale.ts';
import type { WindowSize } from '../theme/windowSize.ts';

/** The lowest window in which it is open, CSS px. */
const LOWEST = { width: 1920, height: 920 };
/** That window's height as the layouts judge it. A larger default font needs a higher window for the same room. */
const MIN_SCALED_HEIGHT = LOWEST.height / pageScale(LOWEST.width, LOWEST.height, REM);

export function hasRoomForOpenConsole({ form, height, scale }: WindowSize): boolean {
  return form === 'desktop' && Math.round(height * scale) >= LOWEST.height && height >= MIN_SCALED_HEIGHT;
}
