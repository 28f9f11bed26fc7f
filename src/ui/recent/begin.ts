/** Lazy-loads the manager of recent runs and hands it every run that is replaced, including those replaced while it loads. */
import type { Run } from '../../workers/index.ts';
import type { House } from '../frame/context.tsx';
import type { RecentManager } from './manager.ts';

const managers = new WeakMap<House, Promise<RecentManager | undefined>>();

/** Undefined: a chunk failed to load, and the user has been told. The next call tries again. */
export function loadRecent(house: House): Promise<RecentManager | undefined> {
  const loading =
    managers.get(house) ??
    Promise.all([import('./manager.ts').catch(house.acts.missPart), house.branches.getState().futures()]).then(
      ([module, branchManager]) => {
        if (module && branchManager) return module.createRecentManager(house, branchManager);
        managers.delete(house);
        return undefined;
      },
    );
  managers.set(house, loading);
  return loading;
}

export function recordReplacedRuns(house: House): void {
  const queue: { readonly replaced: Run; readonly next: Run }[] = [];
  house.recent.setState({ actions: () => loadRecent(house) });
  house.runs.subscribe(({ run: next, generation }, old) => {
    if (generation === old.generation) return;
    queue.push({ replaced: old.run, next });
    void loadRecent(house).then((manager) => {
      if (manager !== undefined) for (const each of queue.splice(0)) manager.record(each.replaced, each.next);
    });
  });
}
