/** Opens the lesson, drill, scene or prepared run that `?lesson=`, `?drill=`, `?scene=` or `?lab=` names. */
import { DRILLS, LESSONS, SCENES } from '../../../lessons/index.ts';
import { isUnsafeSwitch } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { ContentLink } from '../../core/stores/overlay.ts';
import { startDrill } from '../drills/startDrill.ts';
import { openLabRun } from '../lab/openLabRun.ts';
import { startLesson } from '../lessons/openLesson.ts';
import { startScene } from '../scenes/openScene.ts';

/** The id is matched without regard to case and character width. An unknown one opens a dialog with the list. */
export async function openContentLink(app: AppServices, link: ContentLink): Promise<void> {
  const wanted = link.id.normalize('NFKC').trim().toLowerCase();
  const isWanted = ({ id }: { readonly id: string }) => id.toLowerCase() === wanted;
  const lesson = link.kind === 'lesson' ? LESSONS.find(isWanted) : undefined;
  const drill = link.kind === 'drill' ? DRILLS.find(isWanted) : undefined;
  const scene = link.kind === 'scene' ? SCENES.find(isWanted) : undefined;
  if (link.kind === 'lab' && isUnsafeSwitch(wanted)) await openLabRun(app, wanted);
  else if (lesson !== undefined) await startLesson(app, lesson.id);
  else if (drill !== undefined) await startDrill(app, drill.id);
  else if (scene !== undefined) await startScene(app, scene);
  else app.overlay.getState().open('unknownLink', link);
}
