/** Chooses the first run of the page: a link, the run that the tab had before a reload, or a fresh cluster, which needs no lazy chunk. */
import type { Run } from '../workers/index.ts';
import type { House } from './frame/context.tsx';
import { givenTo } from './kept/given.ts';
import { runIn } from './kept/link.ts';
import type { Keeper } from './recent/restoreTab.ts';

/** Puts the first run on the page. @param begin makes the page around a run @param start a fresh cluster, where nothing else is to be had */
export type Arrive = (begin: (first: Run) => House, start: () => Run) => void;

/** @param keeps whether this page's runs are kept @returns undefined: a fresh cluster at once */
export function givenFirst(location: Location, keeps: boolean): Promise<Arrive> | undefined {
  const given = givenTo(location, keeps);
  if (given === undefined) return undefined;
  const { link, tab } = given;
  const loaded = Promise.all([import('./recent/restoreTab.ts'), import('./kept/arrive.ts')]);
  return loaded.then(
    async ([{ openKeeper }, { arrive, beginWith, compareMeaning, readLink }]) => {
      const read = link === undefined ? undefined : await readLink(link);
      if (link !== undefined) leaveLink();
      const keeper = keeps ? await openKeeper(tab) : undefined;
      return (begin, start) => {
        const own = keeper?.own;
        const first = own ?? (read?.ok === true ? beginWith(read.value) : undefined);
        const house = begin(first?.run ?? start());
        if (own === undefined && first !== undefined) {
          house.bringSessions(first);
          house.recent.getState().track(first.run);
        }
        if (own === undefined && read?.ok === true) {
          house.acts.tellOpened(read.value.run.title, read.value.ignored);
          void compareMeaning(house, house.runs.getState().run, read.value.run.digests);
        }
        keeper?.keep(house, false);
        // The link replaces the tab's own run, which becomes a recent run. A damaged link is refused.
        if (read !== undefined && (own !== undefined || !read.ok)) arrive(house, '', read);
      };
    },
    () => (begin, start) => begin(start()).acts.missPart(),
  );
}

/** From now on the runs of a page that began afresh are kept. */
export async function keepRuns(house: House): Promise<void> {
  let keeper: Keeper;
  try {
    const { openKeeper } = await import('./recent/restoreTab.ts');
    keeper = await openKeeper(undefined);
  } catch {
    return house.acts.tellUnkept(); // offline
  }
  keeper.keep(house, true);
}

/** A link that is put into the address of a page which is there already loads nothing anew. */
export function openLinks(house: House): void {
  window.addEventListener('hashchange', () => {
    const link = runIn(window.location.hash);
    if (link === undefined) return;
    leaveLink();
    import('./kept/arrive.ts').then(({ openLink }) => openLink(house, link)).catch(() => house.acts.missPart());
  });
}

/** The run goes on, and its address would not: a reload goes on with the run. */
function leaveLink(): void {
  const { pathname, search } = window.location;
  window.history.replaceState(window.history.state, '', `${pathname}${search}`);
}
