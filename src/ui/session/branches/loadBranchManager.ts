/** Installs the lazy loader of the branch manager, which most visits never need. */

import type { AppServices } from '../../core/appContext.tsx';
import { lazyService } from '../../core/lazy/lazyService.ts';

const loadBranchManager = lazyService(async (app) => (await import('./branchManager.ts')).createBranchManager(app));

export function installBranchLoader(app: AppServices): void {
  app.branches.setState({ loadManager: () => loadBranchManager(app) });
}
