import { ENGLISH } from '../../src/i18n/index.ts';
import { type Disclosure, FULL_DISCLOSURE } from '../../src/ui/core/arrangement/disclose.ts';
import { DEFAULT_DRAWN } from '../../src/ui/core/views/drawnParts.ts';
import { clientViews } from '../../src/ui/regions/stage/clients/clientViews.ts';
import type { Run } from '../../src/workers/index.ts';

/** The views of the stage's cards at the playhead, in English. */
export function cardViews(run: Run, withheld: Partial<Disclosure> = {}, drawn = DEFAULT_DRAWN, clearedAt = 0) {
  return clientViews(run.frame(), { run, messages: ENGLISH, disclosure: { ...FULL_DISCLOSURE, ...withheld }, drawn, clearedAt });
}
