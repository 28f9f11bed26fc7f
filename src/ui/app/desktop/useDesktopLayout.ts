/** Reads the inputs of `chooseLayout` from the stores, and tells them how much the window can show. */
import { useLayoutEffect, useSyncExternalStore } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { useDrawn } from '../../core/drawn/drawnContext.ts';
import {
  useActivity,
  useOverlay,
  usePageState,
  usePanels,
  useRunState,
  useSettings,
  useStoreView,
  useWorkbench,
} from '../../core/hooks.ts';
import { chooseLayout, type DesktopLayout } from '../../core/stores/desktopLayout.ts';
import { useCurrentAnnotations } from '../../regions/annotations/useCurrentAnnotations.ts';

/** The grid's share of the window beside the lesson editor, as `--vw` in tokens.css. */
const SHARE_BESIDE_EDITOR = 0.65;

function onResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}

export function useDesktopLayout(memberCount: number, hasDockView: boolean): DesktopLayout {
  const { panels, workbench } = useApp();
  const isEditing = usePageState((page) => page.editedAnnotation !== undefined);
  const hasTask = [
    useActivity(({ type }) => type === 'lesson'),
    useRunState(({ annotations }) => annotations.challenge !== undefined),
    useCurrentAnnotations().some(({ type }) => type === 'question'),
    useWorkbench((state) => state.showsRecovery),
  ].includes(true);
  const share = useOverlay(({ opened }) => ('lessonEditor' in opened ? SHARE_BESIDE_EDITOR : 1));
  const layout = chooseLayout({
    width: share * useSyncExternalStore(onResize, () => window.innerWidth),
    height: useSyncExternalStore(onResize, () => window.innerHeight),
    isPresentationMode: useSettings((settings) => settings.isPresentationMode),
    text: isEditing ? 'editor' : hasTask ? 'task' : undefined,
    drawn: useDrawn(),
    subject: usePageState((page) => page.subject),
    memberCount,
    hasDockView,
    showsStore: useStoreView((view) => view.isShown),
    panel: usePanels(({ open }) => open.at(-1)),
    console: useWorkbench((state) => (!state.isConsoleOpen ? 'closed' : state.isConsoleSplit ? 'split' : 'open')),
    maximized: useWorkbench((state) => state.maximized),
  });
  useLayoutEffect(() => panels.getState().setWide(layout.isWide), [panels, layout.isWide]);
  useLayoutEffect(() => workbench.getState().setCanStack(layout.canStack), [workbench, layout.canStack]);
  return layout;
}
