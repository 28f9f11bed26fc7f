/** Installs the lazy loader of the branch manager, which most visits never need. */
import type { AppServices } from '../../core/appContext.tsx';
import type { BranchManager } from '../../core/stores/branches.ts';

export function installBranchLoader(app: AppServices): void {
  let opened: Promise<BranchManager> | undefined;
  const futures = () => {
    opened ??= import('./branchManager.ts').then(({ createBranchManager }) => createBranchManager(app));
    return opened.catch(() => {
      opened = undefined;
      app.actions.reportChunkError();
      return undefined;
    });
  };
  app.branches.setState({ loadManager: futures });
}
