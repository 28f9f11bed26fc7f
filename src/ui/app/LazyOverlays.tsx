/** Renders the dialogs and banners that are open. Each has its own chunk, and even this list is kept out of the first view. */
import { useArrivals, useBranches, useDesk, useRestoring } from '../core/hooks.ts';
import { onDemand } from '../core/lazy/lazyComponent.tsx';
import { Missing } from './OverlayLoadError.tsx';
import type { PageParts } from '../features/imageExport/ExportLayout.tsx';

const Help = onDemand(() => import('../features/help/HelpDialog.tsx').then((module) => module.Help), Missing);
const RestoreDialog = onDemand(() => import('../features/snapshotRestore/RestoreDialog.tsx').then((module) => module.RestoreDialog), Missing);
const SendDialog = onDemand(() => import('../features/share/ShareDialog.tsx').then((module) => module.SendDialog), Missing);
const Library = onDemand(() => import('../features/savedRuns/SavedRunsDialog.tsx').then((module) => module.Library), Missing);
const Lessons = onDemand(() => import('../features/lessons/LessonListDialog.tsx').then((module) => module.Lessons), Missing);
const PictureDialog = onDemand(() => import('../features/imageExport/ImageExportDialog.tsx').then((module) => module.PictureDialog), Missing);
const GoDialog = onDemand(() => import('../regions/console/GoCodeDialog.tsx').then((module) => module.GoDialog), Missing);
const ClassDialog = onDemand(() => import('../features/classroom/StartClassDialog.tsx').then((module) => module.ClassDialog), Missing);
const Hall = onDemand(() => import('../features/classroom/ProjectorView.tsx').then((module) => module.Hall), Missing);
const Tutorial = onDemand(() => import('../features/tutorial/TutorialDialog.tsx').then((module) => module.Tutorial), Missing);
const TutorialBar = onDemand(() => import('../features/tutorial/TutorialBar.tsx').then((module) => module.TutorialBar), Missing);
const OutsideBar = onDemand(() => import('../features/externalClients/ExternalClientsBar.tsx').then((module) => module.OutsideBar), Missing);
const RefusedRun = onDemand(() => import('../features/openRun/OpenErrorDialog.tsx').then((module) => module.RefusedRun), Missing);
const Beside = onDemand(() => import('../features/compare/CompareDialog.tsx').then((module) => module.Beside), Missing);
const OnItsWay = onDemand(
  () => import('../features/openRun/ReplayProgress.tsx').then((module) => module.OnItsWay),
  () => undefined,
);

/** @param parts the regions that an exported image can show @param isOnItsWay a run is still replaying to its opening time */
export function LateDialogs({ parts, isOnItsWay }: { readonly parts: PageParts; readonly isOnItsWay: boolean }) {
  const needsHelp = useDesk((desk) => desk.helpOpen);
  const isClass = useDesk((desk) => desk.isClass);
  const isInTutorial = useDesk((desk) => desk.tutorial !== undefined);
  const hasPortBridge = useDesk((desk) => desk.outside !== undefined);
  const hasFile = useRestoring((restoring) => restoring.given !== undefined);
  const isComparing = useBranches((branches) => branches.compared !== undefined);
  const dialog = useArrivals((arrivals) => arrivals.dialog);
  const isRefused = useArrivals((arrivals) => arrivals.refused !== undefined);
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
