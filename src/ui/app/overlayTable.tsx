/** The table of overlays. Each is lazy-loaded when it first opens. */
import { type ComponentType, createElement, useEffect } from 'react';
import { ErrorBoundary } from '../components/ErrorBoundary.tsx';
import { useApp } from '../core/appContext.tsx';
import { useOverlay } from '../core/hooks.ts';
import { type LazyComponent, lazyComponent } from '../core/lazy/lazyComponent.tsx';
import type { OverlayId, OverlayProps, OverlayState } from '../core/stores/overlay.ts';
import { LoadingDialog } from './LoadingDialog.tsx';

/** In document order. */
const OVERLAYS: { readonly [Id in OverlayId]: () => Promise<ComponentType<OverlayProps[Id]>> } = {
  replayProgress: () => import('../features/openRun/ReplayProgress.tsx').then((m) => m.ReplayProgress),
  share: () => import('./ShareOverlay.tsx').then((m) => m.ShareOverlay),
  shareLesson: () => import('../learn/assignments/ShareLessonDialog.tsx').then((m) => m.ShareLessonDialog),
  replaceLesson: () => import('../learn/editor/ReplaceLessonDialog.tsx').then((m) => m.ReplaceLessonDialog),
  openRun: () => import('./OpenRunDialog.tsx').then((m) => m.OpenRunDialog),
  savedRuns: () => import('../features/savedRuns/SavedRunsDialog.tsx').then((m) => m.SavedRunsDialog),
  catalog: () => import('../learn/catalog/CatalogDialog.tsx').then((m) => m.CatalogDialog),
  imageExport: () => import('../features/imageExport/ImageExportDialog.tsx').then((m) => m.ImageExportDialog),
  goCode: () => import('../features/goCode/GoCodeDialog.tsx').then((m) => m.GoCodeDialog),
  chaos: () => import('../regions/faults/chaos/ChaosDialog.tsx').then((m) => m.ChaosDialog),
  lab: () => import('../learn/lab/LabDialog.tsx').then((m) => m.LabDialog),
  logEditor: () => import('../features/logEditor/LogEditorDialog.tsx').then((m) => m.LogEditorDialog),
  lessonEditor: () => import('../learn/editor/LessonEditor.tsx').then((m) => m.LessonEditor),
  practice: () => import('../learn/practice/PracticeDialog.tsx').then((m) => m.PracticeDialog),
  exhibit: () => import('../learn/exhibits/ExhibitDialog.tsx').then((m) => m.ExhibitDialog),
  grading: () => import('../learn/assignments/grading/GradingDialog.tsx').then((m) => m.GradingDialog),
  goal: () => import('../learn/challenge/editor/GoalDialog.tsx').then((m) => m.GoalDialog),
  workload: () => import('../features/workload/WorkloadDialog.tsx').then((m) => m.WorkloadDialog),
  startClass: () => import('../learn/classroom/StartClassDialog.tsx').then((m) => m.StartClassDialog),
  clusterSettings: () => import('../features/clusterSettings/ClusterSettingsDialog.tsx').then((m) => m.ClusterSettingsDialog),
  unsavedWork: () => import('../features/savedRuns/UnsavedWorkBanner.tsx').then((m) => m.UnsavedWorkBanner),
  assignments: () => import('../learn/assignments/AssignmentsDialog.tsx').then((m) => m.AssignmentsDialog),
  assignmentTasks: () => import('../learn/assignments/TaskListDialog.tsx').then((m) => m.TaskListDialog),
  assignmentError: () => import('../learn/assignments/AssignmentErrorDialog.tsx').then((m) => m.AssignmentErrorDialog),
  externalClientsBar: () => import('../features/externalClients/ExternalClientsBar.tsx').then((m) => m.ExternalClientsBar),
  projector: () => import('../learn/classroom/ProjectorView.tsx').then((m) => m.ProjectorView),
  compare: () => import('../features/compare/CompareDialog.tsx').then((m) => m.CompareDialog),
  openError: () => import('../features/openRun/OpenErrorDialog.tsx').then((m) => m.OpenErrorDialog),
  unknownLink: () => import('../learn/catalog/UnknownLinkDialog.tsx').then((m) => m.UnknownLinkDialog),
  palette: () => import('./commands/CommandPalette.tsx').then((m) => m.CommandPalette),
  help: () => import('../features/help/HelpDialog.tsx').then((m) => m.HelpDialog),
  restore: () => import('../features/snapshotRestore/RestoreDialog.tsx').then((m) => m.RestoreDialog),
};

/** The page stays usable beside these. All others are modal dialogs. */
const MODELESS: readonly OverlayId[] = ['replayProgress', 'lessonEditor', 'unsavedWork', 'externalClientsBar', 'projector'];

// The table's type allows no other keys.
const IDS = Object.keys(OVERLAYS) as OverlayId[];
const SLOTS = IDS.filter((id) => id !== 'lessonEditor').map((id) => ({ id, Slot: createSlot(id) }));
const SLOT_ELEMENTS = SLOTS.map(({ id, Slot }) => <Slot key={id} />);

/** The one overlay with a track of its own. */
export const LessonEditorSlot = createSlot('lessonEditor');

export function OpenOverlays() {
  return SLOT_ELEMENTS;
}

/** Loads the open overlays before the first render, so that the page does not appear without them. Never rejects. */
export function preloadOverlays({ opened }: OverlayState): Promise<unknown> {
  return Promise.all(SLOTS.map(({ id, Slot }) => id in opened && Slot.preload()));
}

// biome-ignore-start lint/correctness/noComponentHookFactories: each slot is created once, when the module loads
/** A component that renders an overlay while it is open. If the overlay's chunk fails to load, it closes and a toast says so. */
function createSlot<Id extends OverlayId>(id: Id): LazyComponent<object> {
  function LoadFailed() {
    const { actions, overlay } = useApp();
    useEffect(() => {
      overlay.getState().close(id);
      // A replay continues without its progress bar.
      if (id !== 'replayProgress') actions.reportChunkError();
    }, [actions, overlay]);
    return undefined;
  }
  function Loading() {
    const { overlay } = useApp();
    return <LoadingDialog onClose={() => overlay.getState().close(id)} />;
  }
  const Overlay = lazyComponent<OverlayProps[Id]>(OVERLAYS[id], LoadFailed, MODELESS.includes(id) ? undefined : Loading);
  function Slot() {
    const props: OverlayProps[Id] | undefined = useOverlay(({ opened }) => opened[id]);
    const { overlay } = useApp();
    return (
      props && (
        <ErrorBoundary isBanner onClose={() => overlay.getState().close(id)}>
          {createElement(Overlay, props)}
        </ErrorBoundary>
      )
    );
  }
  return Object.assign(Slot, { preload: Overlay.preload });
}
// biome-ignore-end lint/correctness/noComponentHookFactories: only `createSlot` defines components, once for each slot
