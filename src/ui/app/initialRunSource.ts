/** Detects, without loading a chunk, whether the page starts from a `#run=` link or from its tab's autosaved run. */
import { runParamOf } from '../persistence/importExport/runLink.ts';
import { previousTabName } from '../persistence/tabName.ts';

interface InitialRunSource {
  /** The value of `#run=`. */
  readonly link: string | undefined;
  /** The name under which this tab's run is stored. */
  readonly tab: string | undefined;
}

/** @returns undefined: the page starts with a fresh cluster */
export function initialRunSource({ hash }: Pick<Location, 'hash'>, resumes: boolean): InitialRunSource | undefined {
  const link = runParamOf(hash);
  const tab = resumes ? previousTabName() : undefined;
  return link === undefined && tab === undefined ? undefined : { link, tab };
}
