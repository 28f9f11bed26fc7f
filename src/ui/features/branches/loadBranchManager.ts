/** Installs the lazy loader of the branch manager, which most visits never need. */
import type { House } from '../../core/appContext.tsx';
import type { Futures } from '../../core/stores/branches.ts';

export function openFutures(app: House): void {
  let opened: Promise<Futures> | undefined;
  const futures = () => {
    opened ??= import('./branchManager.ts').then(({ createFutures }) => createFutures(app));
    return opened.catch(() => {
      opened = undefined;
      app.acts.missPart();
      return undefined;
    });
  };
  app.branches.setState({ futures });
}
