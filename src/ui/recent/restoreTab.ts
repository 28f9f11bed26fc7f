/** Restores a tab after a reload (its run, branches and recent runs) and starts autosave. */
import { treeKept } from '../branches/begun.ts';
import { readTree } from '../branches/keep.ts';
import type { House } from '../frame/context.tsx';
import type { Arrived } from '../kept/arrive.ts';
import { autosave } from '../kept/keeper.ts';
import { compareMeaning } from '../kept/meaning.ts';
import { isOtherEngine } from '../kept/meant.ts';
import { reopen } from '../kept/reopen.ts';
import { openShelf } from '../kept/shelf.ts';
import { takeTab } from '../kept/tab.ts';
import { reportUnavailable } from '../kept/writeStatus.ts';
import { isInLesson } from '../lessons/begun.ts';
import { heldPorts } from '../outside/tab.ts';
import { loadRecent } from './begin.ts';
import { archiveClosedTabs, offerClosedTab } from './closedTabs.ts';
import { historyOf } from './records.ts';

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
    const [mine] = await Promise.all([takeTab(before), import('./manager.ts'), import('../branches/futures.ts')]);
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
        if (heldPorts() !== undefined) import('../outside/door.ts').then(({ openDoor }) => openDoor(app)).catch(app.acts.missPart);
      },
    };
  } catch {
    return { own: undefined, keep: reportUnavailable };
  }
}
