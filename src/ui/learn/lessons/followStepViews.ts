/** Keeps the subject of the current step in view, and offers only the scene's kinds of action, however the step was reached. */
import { kindOf } from '../../../lessons/index.ts';
import type { ActionKind } from '../../../workers/index.ts';
import { PHONE } from '../../core/hooks.ts';
import { isPanel } from '../../core/stores/panels.ts';
import { openView, showSubject } from '../../regions/annotations/showSubject.ts';
import type { LessonState, LessonStore } from './lessonState.ts';
import { subjectAt, usesStore } from './steps.ts';

type Stores = Parameters<typeof showSubject>[0];

export function followStepViews(app: Stores, store: LessonStore): void {
  let undo: (() => void) | undefined;
  store.subscribe(({ current }, { current: before }) => {
    if (current?.where === before?.where && current?.at === before?.at && current?.lesson === before?.lesson) return;
    app.pageState.setState({ lessonActions: current && actionsOf(current) });
    if (current?.where === 'between' || current?.where === 'branch') {
      // The Store or a panel stays open during playback and while the user experiments. A phone shows the cluster instead.
      const region = app.pageState.getState().subject?.region ?? '';
      const keepsRoom = current.where === 'between' && (region === 'store' || isPanel(region)) && !app.media(PHONE).matches;
      if (!keepsRoom) app.pageState.setState({ subject: undefined });
      return;
    }
    undo?.();
    undo = current && show(app, current);
  });
}

function show(app: Stores, { where, lesson, steps, at }: LessonState): (() => void) | undefined {
  const subject = where === 'step' ? subjectAt(steps, at) : undefined;
  if (subject !== undefined) return showSubject(app, subject);
  // The ending and the challenge keep the Store if the lesson has used it, unless the challenge names its own view.
  const keepsStore = where === 'challenge' ? lesson.challenge?.show === undefined : steps[at]?.type === 'end';
  return keepsStore && usesStore(steps) && !app.media(PHONE).matches ? openView(app, 'store') : undefined;
}

/** The kinds of action in the current scene, writes, and repairs. Undefined in a branch or a challenge. */
function actionsOf({ where, lesson, steps, at }: LessonState): readonly ActionKind[] | undefined {
  if (where === 'branch' || where === 'challenge') return undefined;
  const used = (lesson.scenes[steps[at]?.scene ?? 0]?.journal ?? []).flatMap(({ action }) => kindOf(action) ?? []);
  return ['write', 'start', 'heal', ...used.filter((kind) => kind !== 'read')];
}
