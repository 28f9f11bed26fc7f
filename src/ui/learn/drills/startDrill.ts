/** Opens one of the built-in incident drills. */
import { loadDrill } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';

/** Replaces the current run with the drill's broken cluster, with Undo. */
export async function startDrill(app: AppServices, id: string): Promise<void> {
  try {
    const [{ title, story, challenge }, { openChallenge }] = await Promise.all([
      loadDrill(id),
      import('../challenge/openChallenge.ts'),
    ]);
    app.pageState.getState().guide?.close();
    openChallenge(app, { ...challenge, story, run: { ...challenge.run, title: title[app.settings.getState().language] } });
  } catch {
    app.actions.reportChunkError();
  }
}
