/** Chooses the key that is shown under the members of a prepared run while no log has a put. */
import { keyText } from '../../../../base/index.ts';
import { contenderOf } from '../../../../view/index.ts';
import type { SavedRun } from '../../../../workers/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { DEFAULT_KEY } from '../../../core/run/drill.ts';

export function followFirstKey({ pageState }: Pick<AppServices, 'pageState'>, { journal }: SavedRun): void {
  const [key] = journal.flatMap(({ action }) => {
    if (action.type !== 'call' || contenderOf(action) !== undefined) return [];
    const operations = action.request.type === 'txn' ? action.request.success : [action.request];
    return operations.flatMap((operation) => (operation.type === 'put' ? [keyText(operation.key)] : []));
  });
  pageState.getState().followKey(key ?? DEFAULT_KEY);
}
