/** Chooses the key that is shown under the members of a prepared run while no log has a put. */
import { readableKey } from '../../../base/index.ts';
import type { SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';

export function followFirstKey({ pageState }: AppServices, { journal }: SavedRun): void {
  const [key] = journal.flatMap(({ action }) =>
    action.type === 'call' && action.request.type === 'put' ? [readableKey(action.request.key)] : [],
  );
  if (key !== undefined) pageState.getState().followKey(key);
}
