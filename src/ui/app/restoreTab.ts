/** Restores a tab after a reload (its run, branches and recent runs) and starts autosave. */
import { treeKept } from '../persistence/branchTreeKey.ts';
import { readTree } from '../persistence/branchDb.ts';
import type { House } from '../core/appContext.tsx';
import type { Arrived } from '../persistence/importExport/importRun.ts';
import { autosave } from '../persistence/autosave.ts';
import { compareMeaning } from '../persistence/importExport/resultDigests.ts';
import { isOtherEngine } from '../persistence/digestSampler.ts';
import { reopen } from '../persistence/reopenRun.ts';
import { openShelf } from '../persistence/autosaveDb.ts';
import { takeTab } from '../persistence/tabName.ts';
import { reportUnavailable } from '../persistence/writeStatus.ts';
import { isInLesson } from '../features/lessons/isInLesson.ts';
import { heldPorts } from '../features/externalClients/persistedPorts.ts';
import { loadRecent } from '../features/recentRuns/loadManager.ts';
import { archiveClosedTabs, offerClosedTab } from '../features/recentRuns/closedTabs.ts';
import { historyOf } from '../features/recentRuns/records.ts';

export interface Keeper {
  /** The run that this tab had before the reload. */
  readonly own: Arrived | undefined;
  /**
   * Gives {@link RestoredTab.storedRun} its consoles, branches and recent runs, and starts autosave. @param isNewTab offers the run
   * of a closed tab
   */
  keep(app: House, isNewTab: boolean): void;
}

/** Never rejects: if storage is unavailable, {@link RestoredTab.start} reports it. @param before this tab's previous name */
export async function openKeeper(before: string | undefined): Promise<Keeper> {
  try {
    // Autosave overwrites the stored run when another replaces it, so the code that keeps a replaced run must be loaded first.
    const [mine] = await Promise.all([takeTab(before), import('../features/recentRuns/manager.ts'), import('../features/branches/branchManager.ts')]);
    const shelf = await openShelf(mine);
    const shelved = before === undefined ? undefined : await shelf.read(before);
    const treeKey = shelved && treeKept();
    const tree = treeKey === undefined ? undefined : await readTree(treeKey);
    const history = shelved && historyOf(before ?? mine, shelved, isInLesson());
    const arrived = shelved && reopen(shelved);
    if (arrived !== undefined) shelf.goOn(arrived.run);
    return {
      own: arrived,
      keep(app, isNewTab) {
        if (arrived !== undefined && history !== undefined) {
          app.bringSessions(arrived);
          app.recent.getState().track(arrived.run, { ...history.info, isEdited: history.info.isEdited || tree !== undefined });
          app.recent.setState({ keys: history.keys });
          const { futures } = app.branches.getState();
          if (tree !== undefined) void futures().then((loaded) => loaded?.attach(arrived.run, tree));
        }
        autosave(app, shelf, arrived !== undefined);
        void loadRecent(app)
          .then(async (manager) => {
            if (manager === undefined) return;
            await archiveClosedTabs(shelf, manager);
            if (isNewTab) await offerClosedTab(app, shelf, manager);
            manager.refresh();
          })
          .catch(() => undefined); // The runs of closed tabs stay where they are until the next visit.
        const meant = shelved?.meant;
        if (arrived !== undefined && meant !== undefined && isOtherEngine(meant))
          void compareMeaning(app, arrived.run, meant.digests);
        // Reopen the ports that were open before the reload: external clients will reconnect.
        if (heldPorts() !== undefined) import('../features/externalClients/portBridge.ts').then(({ openDoor }) => openDoor(app)).catch(app.acts.missPart);
      },
    };
  } catch {
    return { own: undefined, keep: reportUnavailable };
  }
}
