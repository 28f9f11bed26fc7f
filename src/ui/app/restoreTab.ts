/** Restores a tab after a reload (its run, branches and recent runs) and starts autosave. */

import type { AppServices } from '../core/appContext.tsx';
import { loadPorts } from '../features/externalClients/persistedPorts.ts';
import { archiveClosedTabs, offerClosedTab } from '../features/recentRuns/closedTabs.ts';
import { loadRecentManager } from '../features/recentRuns/loadManager.ts';
import { historyOf } from '../features/recentRuns/records.ts';
import { autosave } from '../persistence/autosave.ts';
import { openAutosaveDb } from '../persistence/autosaveDb.ts';
import { readTree } from '../persistence/branchDb.ts';
import { isOtherEngine } from '../persistence/digestSampler.ts';
import type { OpenedRun } from '../persistence/importExport/importRun.ts';
import { warnIfReplayDiffers } from '../persistence/importExport/resultDigests.ts';
import { reopenRun } from '../persistence/reopenRun.ts';
import { WEB_STORAGE } from '../persistence/storage.ts';
import { acquireTabName } from '../persistence/tabName.ts';
import { reportUnavailable } from '../persistence/writeStatus.ts';

export interface RestoredTab {
  /** The run that this tab had before the reload. */
  readonly storedRun: OpenedRun | undefined;
  /**
   * Gives {@link RestoredTab.serializeCluster} its consoles, branches and recent runs, and starts autosave. @param isNewTab offers the run
   * of a closed tab
   */
  start(app: AppServices, isNewTab: boolean): void;
}

/** Never rejects: if storage is unavailable, {@link RestoredTab.start} reports it. @param before this tab's previous name */
export async function restoreTab(before: string | undefined): Promise<RestoredTab> {
  try {
    // Autosave overwrites the stored run when another replaces it, so the code that keeps a replaced run must be loaded first.
    const [mine] = await Promise.all([
      acquireTabName(before),
      import('../features/recentRuns/manager.ts'),
      import('../features/branches/branchManager.ts'),
    ]);
    const shelf = await openAutosaveDb(mine);
    const shelved = before === undefined ? undefined : await shelf.read(before);
    const treeKey = shelved && WEB_STORAGE.branchTreeKey.read();
    const tree = treeKey === undefined ? undefined : await readTree(treeKey);
    const history = shelved && historyOf(before ?? mine, shelved, WEB_STORAGE.lessonPosition.read() !== undefined);
    const arrived = shelved && reopenRun(shelved);
    if (arrived !== undefined) shelf.markAsStored(arrived.run);
    return {
      storedRun: arrived,
      start(app, isNewTab) {
        if (arrived !== undefined && history !== undefined) {
          app.attachSessions(arrived);
          app.recent.getState().track(arrived.run, { ...history.info, isEdited: history.info.isEdited || tree !== undefined });
          app.recent.setState({ keys: history.keys });
          const { loadManager } = app.branches.getState();
          if (tree !== undefined) void loadManager().then((loaded) => loaded?.attach(arrived.run, tree));
        }
        autosave(app, shelf, arrived !== undefined);
        void loadRecentManager(app)
          .then(async (manager) => {
            if (manager === undefined) return;
            await archiveClosedTabs(shelf, manager);
            if (isNewTab) await offerClosedTab(app, shelf, manager);
            manager.refresh();
          })
          .catch(() => undefined); // The runs of closed tabs stay where they are until the next visit.
        const meant = shelved?.meant;
        if (arrived !== undefined && meant !== undefined && isOtherEngine(meant))
          void warnIfReplayDiffers(app, arrived.run, meant.digests);
        // Reopen the ports that were open before the reload: external clients will reconnect.
        if (loadPorts() !== undefined)
          import('../features/externalClients/portBridge.ts')
            .then(({ openPortBridge }) => openPortBridge(app))
            .catch(app.actions.reportChunkError);
      },
    };
  } catch {
    return { storedRun: undefined, start: reportUnavailable };
  }
}
