/** Lazy-loads the manager of recent runs and hands it every run that is replaced, including those replaced while it loads. */

import type { Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { lazyService } from '../../core/lazy/lazyService.ts';

export const loadRecentManager = lazyService(async (app) => {
  const [module, branchManager] = await Promise.all([import('./manager.ts'), app.branches.getState().loadManager()]);
  return branchManager && module.createRecentManager(app, branchManager);
});

export function recordReplacedRuns(app: AppServices): void {
  const queue: { readonly replaced: Run; readonly next: Run }[] = [];
  app.recent.setState({ loadManager: () => loadRecentManager(app) });
  app.runs.subscribe(({ run: next, generation }, old) => {
    if (generation === old.generation) return;
    queue.push({ replaced: old.run, next });
    void loadRecentManager(app).then((manager) => {
      if (manager !== undefined) for (const each of queue.splice(0)) manager.record(each.replaced, each.next);
    });
  });
}
