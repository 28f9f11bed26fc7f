/** Adds the runs of closed tabs to the recent runs, and offers the newest one to a new tab. */

import type { AppServices } from '../../core/appContext.tsx';
import type { AutosaveDb } from '../../persistence/autosaveDb.ts';
import { deleteOrphans } from '../../persistence/branchDb.ts';
import { openRecentRun } from '../replaceRun.ts';
import type { RecentManager } from './manager.ts';
import { recentKey } from './records.ts';

/** Older runs are listed under "Saved runs" but not offered. */
const OFFER_FOR_MS = 24 * 3_600_000;

export async function archiveClosedTabs(db: AutosaveDb, manager: RecentManager): Promise<void> {
  // Pruning comes first, so that it only deletes runs that an earlier visit has archived.
  await db.prune();
  for (const closedTab of await db.closed()) {
    const stored = closedTab.isArchived ? undefined : await db.read(closedTab.tab);
    if (stored === undefined) continue;
    await manager.recordClosed({ tab: closedTab.tab, savedAt: closedTab.savedAt, run: stored });
    await db.amend(closedTab, { isArchived: true });
  }
  // Listing migrates the `before the lesson` records, which would count as orphans.
  await manager.list();
  await deleteOrphans(await db.tabs());
}

export async function offerClosedTab(app: AppServices, db: AutosaveDb, manager: RecentManager): Promise<void> {
  const listed = new Set((await manager.list()).map(({ key }) => key));
  for (const closedTab of (await db.closed()).toReversed()) {
    const keys = closedTab.history?.keys ?? [];
    // If the tab's last run was not edited, its work is in the run before that.
    const key = [...keys, recentKey(closedTab.tab, closedTab.history?.info.id ?? closedTab.tab)].findLast((each) =>
      listed.has(each),
    );
    if (key === undefined || closedTab.savedAt < Date.now() - OFFER_FOR_MS) continue;
    const accept = () => {
      app.recent.setState((recent) => ({ keys: [...keys, ...recent.keys] }));
      void openRecentRun(app, key);
      // The next new tab offers the next run.
      db.amend(closedTab, { savedAt: 0 }).catch(() => undefined);
    };
    app.toasts.getState().show({
      text: (messages) => messages.persistence.previousRunAvailable,
      undo: accept,
      button: (messages) => messages.persistence.resumePrevious,
      tone: 'done',
    });
    return;
  }
}
