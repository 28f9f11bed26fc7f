/** Lazy-loads the manager of recent runs and hands it every run that is replaced, including those replaced while it loads. */
import type { Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { RecentManager } from './manager.ts';

const managers = new WeakMap<AppServices, Promise<RecentManager | undefined>>();

/** Undefined: a chunk failed to load, and the user has been told. The next call tries again. */
export function loadRecentManager(app: AppServices): Promise<RecentManager | undefined> {
  const loading =
    managers.get(app) ??
    Promise.all([import('./manager.ts').catch(app.actions.reportChunkError), app.branches.getState().loadManager()]).then(
      ([module, branchManager]) => {
        if (module && branchManager) return module.createRecentManager(app, branchManager);
        managers.delete(app);
        return undefined;
      },
    );
  managers.set(app, loading);
  return loading;
}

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
