/** Decides whether the page shows the invitation to the introduction. The first paint and the app must agree on it. */
import { isDocumentLink, runParamOf } from '../persistence/importExport/runLink.ts';
import { readUrlParams } from './urlParams.ts';

/**
 * Only on the first visit, and not if the URL says what to show.
 * @param earlierVisits not counting this one
 */
export function showsWelcome({ search, hash }: Pick<Location, 'search' | 'hash'>, earlierVisits: number): boolean {
  const { embed, preset, contentLink } = readUrlParams(search);
  return (
    earlierVisits === 0 &&
    embed === undefined &&
    preset === undefined &&
    contentLink === undefined &&
    runParamOf(hash) === undefined &&
    !isDocumentLink(hash)
  );
}
