/** Lazy-loads the manager of recent runs and hands it every run that is replaced, including those replaced while it loads. */

import type { AppServices } from '../../core/appContext.tsx';
import { lazyService } from '../../core/lazy/lazyService.ts';
import type { BrowserHistory } from '../browserHistory.ts';
import type { RecentManager } from './manager.ts';

export const loadRecentManager = lazyService(async (app) => {
  const [module, branchManager] = await Promise.all([import('./manager.ts'), app.branches.getState().loadManager()]);
  return branchManager && module.createRecentManager(app, branchManager);
});

export function recordReplacedRuns(app: AppServices, history?: BrowserHistory): void {
  const queue: Parameters<RecentManager['record']>[] = [];
  app.recent.setState({ loadManager: () => loadRecentManager(app) });
  app.runs.subscribe(({ activity, clusterKey, wasPlaying }, old) => {
    if (clusterKey === old.clusterKey) return;
    queue.push([old.run, old.activity, activity, wasPlaying, history?.onReplaced(old.run) ?? false]);
    void loadRecentManager(app).then((manager) => {
      if (manager !== undefined) for (const each of queue.splice(0)) manager.record(...each);
    });
  });
}
