/** Opens one of the built-in scenes. */
import { loadScene, type SceneHead } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { RunInfo } from '../../core/stores/recentRuns.ts';
import { importRun } from '../../session/importRun.ts';
import { endTutorial } from '../../session/recentRuns/endTutorial.ts';

/** Opens a scene with its task on screen, in place of the tutorial's. */
export function startScene(app: AppServices, { id, title }: SceneHead): Promise<void> {
  endTutorial(app, 'scene');
  return openScene(app, id, title[app.settings.getState().language], { sceneTask: id });
}

/** Replaces the current run with a scene, with Undo. */
export async function openScene(app: AppServices, id: string, title: string, info: Partial<RunInfo>): Promise<void> {
  try {
    const run = { ...(await loadScene(id)), title };
    importRun(app, '', { ok: true, value: { run, ignored: [] } }, { ...info, isScene: true });
  } catch {
    app.actions.reportChunkError();
  }
}
