/** Opens one of the built-in incident drills. */
import { isPassed, loadDrill } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { saveProgress } from '../lessons/storedProgress.ts';

/** Replaces the current run with the drill's broken cluster, with Undo. A pass is stored with the lessons' progress, by the drill's id. */
export async function startDrill(app: AppServices, id: string): Promise<void> {
  try {
    const [{ title, story, challenge }, { openChallenge }] = await Promise.all([
      loadDrill(id),
      import('../challenge/openChallenge.ts'),
    ]);
    app.pageState.getState().guide?.close();
    openChallenge(
      app,
      { ...challenge, story, run: { ...challenge.run, title: title[app.settings.getState().language] } },
      {
        onVerdict: ({ verdict }) => {
          if (isPassed(verdict)) saveProgress(id, { isDone: true, isMet: true });
        },
      },
    );
  } catch {
    app.actions.reportChunkError();
  }
}
