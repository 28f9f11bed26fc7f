/** Opens the prepared run of an unsafe switch. */
import { loadLabRun } from '../../../lessons/index.ts';
import type { UnsafeSwitch } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { importRun } from '../../session/importRun.ts';
import { endTutorial } from '../../session/recentRuns/endTutorial.ts';
import { followFirstKey } from '../lessons/followFirstKey.ts';

/** Replaces the current run, with Undo. */
export async function openLabRun(app: AppServices, name: UnsafeSwitch): Promise<void> {
  try {
    const loaded = await loadLabRun(name);
    const run = { ...loaded.run, title: loaded.title[app.settings.getState().language] };
    endTutorial(app, 'scene');
    importRun(app, '', { ok: true, value: { run, ignored: [] } }, { isScene: true });
    followFirstKey(app, run);
  } catch {
    app.actions.reportChunkError();
  }
}
