/** Detects, without loading a chunk, whether the page starts from a `#run=` link or from its tab's autosaved run. */
import { runIn } from '../persistence/importExport/runLink.ts';
import { tabBefore } from '../persistence/tabName.ts';

export interface Given {
  /** The value of `#run=`. */
  readonly link: string | undefined;
  /** The name under which this tab's run is stored. */
  readonly tab: string | undefined;
}

/** @returns undefined: the page starts with a fresh cluster */
export function givenTo({ hash }: Pick<Location, 'hash'>, hasAutosave: boolean): Given | undefined {
  const link = runIn(hash);
  const tab = hasAutosave ? tabBefore() : undefined;
  return link === undefined && tab === undefined ? undefined : { link, tab };
}
