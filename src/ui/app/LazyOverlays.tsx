/** Renders the dialogs and banners that are open. Each has its own chunk, and even this list is kept out of the first view. */
import { useBranches, useOverlay, usePageState, useSnapshotFile } from '../core/hooks.ts';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import type { PageRegions } from '../features/imageExport/ExportLayout.tsx';
import { OverlayLoadError } from './OverlayLoadError.tsx';

const Help = lazyComponent(() => import('../features/help/HelpDialog.tsx').then((module) => module.HelpDialog), OverlayLoadError);
const RestoreDialog = lazyComponent(
  () => import('../features/snapshotRestore/RestoreDialog.tsx').then((module) => module.RestoreDialog),
  OverlayLoadError,
);
const SendDialog = lazyComponent(
  () => import('../features/share/ShareDialog.tsx').then((module) => module.ShareDialog),
  OverlayLoadError,
);
const Library = lazyComponent(
  () => import('../features/savedRuns/SavedRunsDialog.tsx').then((module) => module.SavedRunsDialog),
  OverlayLoadError,
);
const Lessons = lazyComponent(
  () => import('../features/lessons/LessonListDialog.tsx').then((module) => module.LessonListDialog),
  OverlayLoadError,
);
const PictureDialog = lazyComponent(
  () => import('../features/imageExport/ImageExportDialog.tsx').then((module) => module.ImageExportDialog),
  OverlayLoadError,
);
const GoDialog = lazyComponent(
  () => import('../regions/console/GoCodeDialog.tsx').then((module) => module.GoCodeDialog),
  OverlayLoadError,
);
const ClassDialog = lazyComponent(
  () => import('../features/classroom/StartClassDialog.tsx').then((module) => module.StartClassDialog),
  OverlayLoadError,
);
const Hall = lazyComponent(
  () => import('../features/classroom/ProjectorView.tsx').then((module) => module.ProjectorView),
  OverlayLoadError,
);
const Tutorial = lazyComponent(
  () => import('../features/tutorial/TutorialDialog.tsx').then((module) => module.TutorialDialog),
  OverlayLoadError,
);
const TutorialBar = lazyComponent(
  () => import('../features/tutorial/TutorialBar.tsx').then((module) => module.TutorialBar),
  OverlayLoadError,
);
const OutsideBar = lazyComponent(
  () => import('../features/externalClients/ExternalClientsBar.tsx').then((module) => module.ExternalClientsBar),
  OverlayLoadError,
);
const RefusedRun = lazyComponent(
  () => import('../features/openRun/OpenErrorDialog.tsx').then((module) => module.OpenErrorDialog),
  OverlayLoadError,
);
const Beside = lazyComponent(
  () => import('../features/compare/CompareDialog.tsx').then((module) => module.CompareDialog),
  OverlayLoadError,
);
const OnItsWay = lazyComponent(
  () => import('../features/openRun/ReplayProgress.tsx').then((module) => module.ReplayProgress),
  () => undefined,
);

/** @param parts the regions that an exported image can show @param isOnItsWay a run is still replaying to its opening time */
export function LazyOverlays({ parts, isOnItsWay }: { readonly parts: PageRegions; readonly isOnItsWay: boolean }) {
  const needsHelp = usePageState((desk) => desk.helpOpen);
  const isClass = usePageState((desk) => desk.isClassroom);
  const isInTutorial = usePageState((desk) => desk.tutorial !== undefined);
  const hasPortBridge = usePageState((desk) => desk.portBridge !== undefined);
  const hasFile = useSnapshotFile((restoring) => restoring.given !== undefined);
  const isComparing = useBranches((branches) => branches.compared !== undefined);
  const dialog = useOverlay((arrivals) => arrivals.dialog);
  const isRefused = useOverlay((arrivals) => arrivals.openError !== undefined);
  return (
    <>
      {isOnItsWay && <OnItsWay />}
      {dialog === 'send' && <SendDialog />}
      {dialog === 'library' && <Library />}
      {dialog === 'lessons' && <Lessons />}
      {dialog === 'picture' && <PictureDialog parts={parts} />}
      {dialog === 'go' && <GoDialog />}
      {dialog === 'class' && <ClassDialog />}
      {dialog === 'tutorial' && <Tutorial />}
      {isInTutorial && <TutorialBar />}
      {hasPortBridge && <OutsideBar />}
      {isClass && <Hall />}
      {isComparing && <Beside />}
      {isRefused && <RefusedRun />}
      {needsHelp && <Help />}
      {hasFile && <RestoreDialog />}
    </>
  );
}
