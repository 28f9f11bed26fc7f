/** Installs the lazy loader of the branch manager, which most visits never need. */
import type { House } from '../frame/context.tsx';
import type { Futures } from '../stores/branches.ts';

export function openFutures(house: House): void {
  let opened: Promise<Futures> | undefined;
  const futures = () => {
    opened ??= import('./futures.ts').then(({ createFutures }) => createFutures(house));
    return opened.catch(() => {
      opened = undefined;
      house.acts.missPart();
      return undefined;
    });
  };
  house.branches.setState({ futures });
}
