/** Restores a tab after a reload (its run, activity, branches and recent runs) and starts autosave. */

import type { AppServices } from '../core/appContext.tsx';
import { thisCopy } from '../core/hosting/thisCopy.ts';
import { storedPorts } from '../features/externalClients/persistedPorts.ts';
import { autosave } from '../persistence/autosave.ts';
import { type AutosaveDb, openAutosaveDb, type TabRun } from '../persistence/autosaveDb.ts';
import { readTree } from '../persistence/branchDb.ts';
import { isOtherEngine } from '../persistence/digestSampler.ts';
import { warnIfReplayDiffers } from '../persistence/importExport/resultDigests.ts';
import { trackStorage } from '../persistence/pendingStorage.ts';
import { type OpenedRun, reopenRun } from '../persistence/reopenRun.ts';
import { WEB_STORAGE } from '../persistence/storage.ts';
import { acquireTabName, previousTabName } from '../persistence/tabName.ts';
import { retryDelayMs } from '../persistence/writeQueue.ts';
import { reportWrite } from '../persistence/writeStatus.ts';
import { repeatAwaitingInputs } from '../session/branches/awaitingInputs.ts';
import { archiveClosedTabs, offerClosedTab } from '../session/recentRuns/closedTabs.ts';
import { loadRecentManager } from '../session/recentRuns/loadManager.ts';
import { historyOf, recentKey } from '../session/recentRuns/records.ts';
import { resumeActivity } from './resumeActivity.ts';

interface RestoredTab {
  /** The run that this tab had before the reload. */
  readonly storedRun: OpenedRun | undefined;
  /** Gives {@link RestoredTab.storedRun} its consoles, activity, branches and recent runs, and starts autosave. */
  start(app: AppServices): void;
}

/** A page takes its name once, however often it tries to open the database. */
let tabName: Promise<string> | undefined;

/**
 * The name is taken last, after the database has opened and the chunks have loaded: until then a reload still finds the tab's
 * stored run.
 */
async function openDb(takeName: () => Promise<string>): Promise<AutosaveDb> {
  // Autosave overwrites the stored run when another replaces it, so the code that keeps a replaced run must be loaded first.
  const chunks = Promise.all([import('../session/recentRuns/manager.ts'), import('../session/branches/branchManager.ts')]);
  const opening = openAutosaveDb(async () => {
    await chunks;
    tabName ??= takeName();
    return tabName;
  });
  return (await Promise.all([opening, chunks]))[0];
}

/**
 * Never rejects: if storage is unavailable, the page starts without a stored run.
 * @param previousName this tab's previous name
 */
export async function restoreTab(previousName: string | undefined): Promise<RestoredTab> {
  try {
    const db = await openDb(() => acquireTabName(previousName));
    const stored = previousName === undefined ? undefined : await db.read(previousName);
    if (previousName === undefined || stored === undefined)
      return { storedRun: undefined, start: (app) => void startAutosave(app, db) };
    const treeKey = WEB_STORAGE.branchTreeKey.read();
    const tree = treeKey === undefined ? undefined : await readTree(treeKey);
    const { info, keys, activity } = historyOf(previousName, stored, true);
    const opened = reopenRun(stored);
    db.markAsStored(opened.run);
    return {
      storedRun: opened,
      start(app) {
        app.attachSessions(opened);
        resumeActivity(app, activity).catch(app.actions.reportChunkError);
        app.recent.getState().track(opened.run, { id: info.id, isEdited: info.isEdited || tree !== undefined });
        app.recent.setState({ keys });
        const { loadManager } = app.branches.getState();
        if (tree !== undefined) void loadManager().then((manager) => manager?.attach(opened.run, tree));
        void repeatAwaitingInputs(app, stored.awaiting ?? []);
        void startAutosave(app, db, { isRestored: true });
        if (stored.meant !== undefined && isOtherEngine(stored.meant))
          void warnIfReplayDiffers(app, opened.run, stored.meant.digests);
        // Reopen the ports that were open before the reload: external clients will reconnect.
        if (storedPorts.read() !== undefined && thisCopy().mayHaveLocalServer)
          import('../features/externalClients/portBridge.ts')
            .then(({ openPortBridge }) => openPortBridge(app))
            .catch(app.actions.reportChunkError);
      },
    };
  } catch {
    return { storedRun: undefined, start: (app) => void autosaveNewRun(app, false) };
  }
}

/**
 * Starts autosave on a page that does not continue a stored run. If the tab has one (`?seed=`, or the database could not be read at
 * startup), it becomes a recent run. Retries until the database opens. Resolves once the runs of earlier pages can be reopened.
 *
 * @param isNewTab offers the run of a closed tab
 */
export async function autosaveNewRun(app: AppServices, isNewTab: boolean): Promise<void> {
  const previousName = previousTabName();
  for (let failureCount = 1; ; failureCount++) {
    try {
      const db = await trackStorage(openForNewRun(app, previousName));
      return startAutosave(app, db, { isNewTab });
    } catch {
      reportWrite(app, 'run', failureCount, false);
      await new Promise((resolve) => setTimeout(resolve, retryDelayMs(failureCount)));
    }
  }
}

async function openForNewRun(app: AppServices, previousName: string | undefined): Promise<AutosaveDb> {
  const db = await openDb(() => acquireTabName(undefined));
  // The key refers to the branches of the stored run, unless the new run has already branched.
  if (app.branches.getState().tree === undefined) WEB_STORAGE.branchTreeKey.write(undefined);
  const stored = previousName === undefined ? undefined : await db.read(previousName);
  if (previousName !== undefined && stored !== undefined) await keepStoredRun(app, previousName, stored);
  return db;
}

/** Makes the tab's stored run, and the recent runs that preceded it, reachable through "Back to my cluster". */
async function keepStoredRun(app: AppServices, tab: string, run: TabRun): Promise<void> {
  await (await loadRecentManager(app))?.recordClosed({ tab, savedAt: run.savedAt, run }, true);
  const { info, keys } = historyOf(tab, run, false);
  const editedRunKeys = info.isEdited ? [recentKey(tab, info.id)] : [];
  app.recent.setState((recent) => ({ keys: [...new Set([...keys, ...editedRunKeys, ...recent.keys])] }));
}

/** Also adds the runs of closed tabs to the recent runs. If that fails, they stay where they are until the next visit. */
async function startAutosave(app: AppServices, db: AutosaveDb, { isRestored = false, isNewTab = false } = {}): Promise<void> {
  autosave(app, db, isRestored);
  const manager = await trackStorage(loadRecentManager(app));
  if (manager === undefined) return;
  const archiving = archiveClosedTabs(db, manager).then(() => (isNewTab ? offerClosedTab(app, db, manager) : undefined));
  await trackStorage(archiving).catch(() => undefined);
  manager.refresh();
}
