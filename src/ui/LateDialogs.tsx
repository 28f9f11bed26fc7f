/** Renders the dialogs and banners that are open. Each has its own chunk, and even this list is kept out of the first view. */
import { useArrivals, useBranches, useDesk, useRestoring } from './frame/hooks.ts';
import { onDemand } from './frame/onDemand.tsx';
import { Missing } from './Missing.tsx';
import type { PageParts } from './pictures/Scene.tsx';

const Help = onDemand(() => import('./help/Help.tsx').then((module) => module.Help), Missing);
const RestoreDialog = onDemand(() => import('./restore/RestoreDialog.tsx').then((module) => module.RestoreDialog), Missing);
const SendDialog = onDemand(() => import('./send/SendDialog.tsx').then((module) => module.SendDialog), Missing);
const Library = onDemand(() => import('./library/Library.tsx').then((module) => module.Library), Missing);
const Lessons = onDemand(() => import('./lessons/Lessons.tsx').then((module) => module.Lessons), Missing);
const PictureDialog = onDemand(() => import('./pictures/PictureDialog.tsx').then((module) => module.PictureDialog), Missing);
const GoDialog = onDemand(() => import('./console/GoDialog.tsx').then((module) => module.GoDialog), Missing);
const ClassDialog = onDemand(() => import('./class/ClassDialog.tsx').then((module) => module.ClassDialog), Missing);
const Hall = onDemand(() => import('./class/Hall.tsx').then((module) => module.Hall), Missing);
const Tutorial = onDemand(() => import('./tutorial/Tutorial.tsx').then((module) => module.Tutorial), Missing);
const TutorialBar = onDemand(() => import('./tutorial/TutorialBar.tsx').then((module) => module.TutorialBar), Missing);
const OutsideBar = onDemand(() => import('./outside/OutsideBar.tsx').then((module) => module.OutsideBar), Missing);
const RefusedRun = onDemand(() => import('./kept/RefusedRun.tsx').then((module) => module.RefusedRun), Missing);
const Beside = onDemand(() => import('./beside/Beside.tsx').then((module) => module.Beside), Missing);
const OnItsWay = onDemand(
  () => import('./kept/OnItsWay.tsx').then((module) => module.OnItsWay),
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
