/** Whether the window gets the phone layout, for code that runs before the page has an arrangement. */
import { PHONE } from './mediaQueries.ts';

export function isPhoneWindow(): boolean {
  return matchMedia(PHONE).matches;
}
