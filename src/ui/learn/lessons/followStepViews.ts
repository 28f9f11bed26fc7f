/** Keeps the view of the current step open, however the step was reached. */
import { showView } from '../../regions/annotations/showView.ts';
import type { LessonStore } from './lessonState.ts';
import { viewAt } from './steps.ts';

/** The view stays open during playback to the next step, and while the user experiments. A phone then shows the cluster instead. */
export function followStepViews(app: Parameters<typeof showView>[0], store: LessonStore): void {
  let undo: (() => void) | undefined;
  store.subscribe(({ current }, { current: before }) => {
    if (current?.where === 'between' || current?.where === 'branch') return app.pageState.setState({ inlineView: undefined });
    if (current?.where === before?.where && current?.at === before?.at && current?.lesson === before?.lesson) return;
    const view = current?.where === 'step' ? viewAt(current.steps, current.at) : undefined;
    const step = current?.where === 'step' ? current.steps[current.at] : undefined;
    const pointsAtLog = step !== undefined && step.type !== 'end' && step.mark.of === 'log';
    undo?.();
    // A phone has no Raft log beside the text, so it shows it inline unless the step opens a view.
    app.pageState.setState({ inlineView: pointsAtLog ? 'log' : undefined });
    undo = view && showView(app, view);
  });
}
