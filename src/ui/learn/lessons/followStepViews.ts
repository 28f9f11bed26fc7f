/** Keeps the subject of the current step in view, and offers its action on the stage, however the step was reached. */
import type { Action } from '../../../workers/index.ts';
import { PHONE } from '../../core/hooks.ts';
import { isPanel } from '../../core/stores/panels.ts';
import { openView, showSubject } from '../../regions/annotations/showSubject.ts';
import { NO_VIEWS, openViewsOf, setOpenViews } from './openViews.ts';
import { isHandedOver, type LessonState } from './player/lessonState.ts';
import type { LessonStore } from './player/playerState.ts';
import { buttonOf, subjectAt, usesStore } from './player/steps.ts';

type Stores = Parameters<typeof showSubject>[0];

export function followStepViews(app: Stores, store: LessonStore): void {
  let undo: (() => void) | undefined;
  let userViews = NO_VIEWS;
  store.subscribe(({ current }, { current: before }) => {
    if (current?.where === before?.where && current?.at === before?.at && current?.lesson === before?.lesson) return;
    if (current?.lesson.id !== before?.lesson.id) {
      undo?.();
      undo = undefined;
      if (before === undefined) userViews = openViewsOf(app);
      // Each step opens the panel that it refers to. Others could cover its text.
      setOpenViews(app, current === undefined ? userViews : NO_VIEWS);
    }
    if (current?.steps !== before?.steps) app.pageState.setState({ showsControls: false });
    const step = current?.where === 'step' ? current.steps[current.at] : undefined;
    app.pageState.setState({ stepAction: current && actionOf(current), lessonStop: step?.type === 'end' ? undefined : step });
    if (current?.where === 'between' || (current?.where === 'branch' && !isHandedOver(current))) {
      // The Store or a panel stays open during playback and while the user experiments. A phone shows the cluster instead,
      // except between two stops on the Store.
      const region = app.pageState.getState().subject?.region ?? '';
      const keepsRoom = app.media(PHONE).matches
        ? region === 'store' && subjectAt(current.steps, current.at + 1)?.region === 'store'
        : region === 'store' || isPanel(region);
      if (!keepsRoom || (current.where === 'branch' && region !== 'store')) app.pageState.setState({ subject: undefined });
      return;
    }
    undo?.();
    undo = current && show(app, current);
  });
}

function show(app: Stores, { where, lesson, steps, at }: LessonState): (() => void) | undefined {
  const subject = where === 'step' ? subjectAt(steps, at) : undefined;
  if (subject !== undefined) return showSubject(app, subject);
  const lastSubject = where === 'step' && steps[at]?.type === 'end' ? subjectAt(steps, at - 1) : undefined;
  if (lastSubject?.region === 'store' || lastSubject?.region === 'log') return showSubject(app, lastSubject);
  // The challenge keeps the Store if the lesson has used it, unless it names its own view.
  const keepsStore = where === 'challenge' && lesson.challenge?.show === undefined;
  return keepsStore && usesStore(steps) && !app.media(PHONE).matches ? openView(app, 'store') : undefined;
}

/** The action that the step's button names: the first one after it. */
function actionOf({ where, lesson, steps, at }: LessonState): Action | undefined {
  const step = steps[at];
  if (where !== 'step' || step === undefined || buttonOf(step) === undefined) return undefined;
  return lesson.scenes[step.scene]?.journal.find((entry) => entry.at >= step.at)?.action;
}
