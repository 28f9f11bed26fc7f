/** Chooses the first run of the page: a link, the run that the tab had before a reload, or a fresh cluster, which needs no lazy chunk. */
import type { Run } from '../../workers/index.ts';
import type { House } from '../core/appContext.tsx';
import { givenTo } from './initialRunSource.ts';
import { runIn } from '../persistence/importExport/runLink.ts';
import type { Keeper } from './restoreTab.ts';

/**
 * Mounts the page with its first run. @param begin mounts the page around a run @param start starts the fallback, a fresh cluster
 */
export type Arrive = (begin: (first: Run) => House, start: () => Run) => void;

/** @param hasAutosave whether this page persists its runs @returns undefined: start a fresh cluster at once */
export function givenFirst(location: Location, hasAutosave: boolean): Promise<Arrive> | undefined {
  const given = givenTo(location, hasAutosave);
  if (given === undefined) return undefined;
  const { link, tab } = given;
  const loaded = Promise.all([import('./restoreTab.ts'), import('../persistence/importExport/importRun.ts')]);
  return loaded.then(
    async ([{ openKeeper }, { arrive, beginWith, compareMeaning, readLink }]) => {
      const read = link === undefined ? undefined : await readLink(link);
      if (link !== undefined) removeLinkFromUrl();
      const restored = hasAutosave ? await openKeeper(tab) : undefined;
      return (begin, start) => {
        const own = restored?.own;
        const first = own ?? (read?.ok === true ? beginWith(read.value) : undefined);
        const app = begin(first?.run ?? start());
        if (own === undefined && first !== undefined) {
          app.bringSessions(first);
          app.recent.getState().track(first.run);
        }
        if (own === undefined && read?.ok === true) {
          app.acts.tellOpened(read.value.run.title, read.value.ignored);
          void compareMeaning(app, app.runs.getState().run, read.value.run.digests);
        }
        restored?.keep(app, false);
        // The link replaces the tab's own run, which becomes a recent run. A damaged link is refused.
        if (read !== undefined && (own !== undefined || !read.ok)) arrive(app, '', read);
      };
    },
    () => (begin, start) => begin(start()).acts.missPart(),
  );
}

/** Starts autosave on a page that began with a fresh cluster. */
export async function keepRuns(app: House): Promise<void> {
  let restored: Keeper;
  try {
    const { openKeeper } = await import('./restoreTab.ts');
    restored = await openKeeper(undefined);
  } catch {
    return app.acts.tellUnkept(); // offline
  }
  restored.keep(app, true);
}

/** Opens a `#run=` link that is pasted into the address bar of a loaded page, which does not reload for a hash change. */
export function openLinks(app: House): void {
  window.addEventListener('hashchange', () => {
    const link = runIn(window.location.hash);
    if (link === undefined) return;
    removeLinkFromUrl();
    import('../persistence/importExport/importRun.ts').then(({ openLink }) => openLink(app, link)).catch(() => app.acts.missPart());
  });
}

/** Removes the link from the URL, so that a reload continues the run instead of reopening the link. */
function removeLinkFromUrl(): void {
  const { pathname, search } = window.location;
  window.history.replaceState(window.history.state, '', `${pathname}${search}`);
}
