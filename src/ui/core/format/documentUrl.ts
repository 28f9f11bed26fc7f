/** The URL of a page of the guide, or of the licences. */
import { withHostParams } from '../hostQuery.ts';
import { thisCopy } from '../thisCopy.ts';

export function documentUrl(path: string): string {
  return thisCopy().isSite ? path : withHostParams(`?file=${path}`, window.location.search);
}
