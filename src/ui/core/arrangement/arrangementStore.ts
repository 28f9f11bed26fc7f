/** Holds the reducer's state, and publishes the arrangement whenever that state or another input changes. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import { deepEqual } from '../../../base/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { Sessions } from '../consoles/consoleState.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { annotationsAt, shownAnnotations } from '../run/annotationNavigation.ts';
import { originOf } from '../stores/activity.ts';
import { type BranchStore, ORIGINAL_BRANCH } from '../stores/branches.ts';
import type { OverlayStore } from '../stores/overlay.ts';
import type { PageStateStore } from '../stores/pageState.ts';
import type { RecentStore } from '../stores/recentRuns.ts';
import type { RunStore } from '../stores/runs.ts';
import type { SettingsStore } from '../stores/settings.ts';
import { measureWindow, type WindowSize } from '../theme/windowSize.ts';
import { isTimeView } from '../views/viewIds.ts';
import { type Arrangement, arrange, type Surroundings } from './arrange.ts';
import { hasRoomForOpenConsole } from './consoleDefault.ts';
import { disclose } from './disclose.ts';
import { NO_CONSOLE_CHOICE, NOTHING_OPENED, type OpenedState } from './opened.ts';
import { followRequests, type OpenedAction, reduce, replaceCluster } from './reducer.ts';
import { type RequestInput, requestsOf, type ViewRequest } from './requests.ts';

export type ArrangementInputs = RequestInput & Surroundings;

export interface ArrangementStore extends Pick<StoreApi<Arrangement>, 'getState' | 'subscribe'> {
  dispatch(action: OpenedAction): void;
  /** The open views and panels and the selection, which the action `restore` takes. */
  opened(): OpenedState;
  /** The other inputs, which an exported image arranges for its own size. */
  inputs(): ArrangementInputs;
  /** Reads the inputs again. With `isResize`, it also measures the window. */
  refresh(isResize?: boolean): void;
}

interface Sources {
  /** Its document's window is the one to arrange. */
  readonly root: HTMLElement;
  readonly settings: SettingsStore;
  readonly runs: RunStore;
  readonly pageState: PageStateStore;
  readonly branches: BranchStore;
  readonly overlay: OverlayStore;
  readonly recent: RecentStore;
  readonly scheduler: Scheduler;
  readonly sessions: (run: Run) => Sessions | undefined;
}

/** The layout's share of the window beside the lesson editor, as in `src/ui/app/layouts/Workspace.module.css`. */
const SHARE_BESIDE_EDITOR = 0.65;

/** @param openConsoles receives whether the user has opened or closed the console, which is stored with each run */
export function createArrangement(
  sources: Sources,
  openConsoles: WeakMap<Run, boolean | undefined>,
  isEmbedded: boolean,
): ArrangementStore {
  const { settings, runs, pageState, branches, overlay, recent, scheduler, sessions } = sources;
  const runId = () => recent.getState().infoOf(runs.getState().run).id;
  const { viewMode: storedView, linkedViewMode: viewMode = storedView, timeView = 'log' } = settings.getState();
  let state: OpenedState = {
    own: { ...NOTHING_OPENED, viewMode, view: viewMode === 'simple' ? 'log' : timeView },
    overrides: {},
    ...NO_CONSOLE_CHOICE,
    runId: runId(),
  };
  let { run, clusterKey } = runs.getState();
  let size = measureWindow(sources.root);
  let inputs = readInputs(sources, size, isEmbedded);
  let requests: readonly ViewRequest[] = requestsOf(inputs);
  const store = createStore<Arrangement>()(() => arrange(state, requests, inputs));

  function publish(next: OpenedState): void {
    state = followRequests(next, requests, runId());
    openConsoles.set(run, state.hasConsoleChoice ? state.own.isConsoleOpen : undefined);
    const changed = changedFields(store.getState(), arrange(state, requests, inputs));
    if (Object.keys(changed).length > 0) store.setState(changed);
  }

  function refresh(isResize = false): void {
    if (isResize) size = measureWindow(sources.root);
    const current = runs.getState();
    const now = readInputs(sources, size, isEmbedded);
    if (current.run === run && Object.keys(changedFields(inputs, now)).length === 0) return;
    const next = current.clusterKey === clusterKey ? state : replaceCluster(state, sessions(current.run)?.open);
    if (current.run !== run) {
      unsubscribe();
      unsubscribe = current.run.subscribe(update);
    }
    ({ run, clusterKey } = current);
    inputs = now;
    requests = requestsOf(inputs);
    publish(next);
  }

  const update = () => refresh();
  let unsubscribe = run.subscribe(update);
  for (const source of [runs, settings, pageState, branches, overlay]) source.subscribe(update);
  // A run notifies in the middle of a seek, before the playhead has moved.
  scheduler.register(update, 'publish');

  return {
    getState: store.getState,
    subscribe: store.subscribe,
    refresh,
    opened: () => state,
    inputs: () => inputs,
    dispatch(action) {
      const before = state.own;
      publish(reduce(state, action, store.getState(), requests));
      // Simple only hides the stored view, and a phone always shows one.
      const { viewMode, view } = state.own;
      const isChosen = action.type !== 'chooseView' && viewMode === before.viewMode && !inputs.isPhone;
      const hasOtherTimeView = view !== before.view && [view, before.view].some(isTimeView);
      if (isChosen && hasOtherTimeView) settings.getState().setTimeView(isTimeView(view) ? view : undefined);
    },
  };
}

/** The others keep their identity, so that their subscribers do not render. Answers refer to a note by its identity. */
function changedFields(before: object, after: object): object {
  const changed = Object.entries(after).filter(([field, value]) => {
    const old: unknown = Reflect.get(before, field);
    return value !== old && !(field === 'notes' ? shallow : deepEqual)(value, old);
  });
  return Object.fromEntries(changed);
}

function readInputs(sources: Sources, size: WindowSize, isEmbedded: boolean): ArrangementInputs {
  const { run, activity, isInAssignment, clusterKey } = sources.runs.getState();
  const { lessonView, tutorialSubject, editedAnnotation, showsRecovery, answered, revealedClusterKey } =
    sources.pageState.getState();
  const { tree } = sources.branches.getState();
  const { challenge, marks } = run.state().annotations;
  const isInLesson = activity.type === 'lesson' || activity.type === 'tutorial';
  // A lesson's player shows its notes.
  const hasNotes = lessonView === undefined && (originOf(activity) !== 'guided' || activity.type === 'tutorial');
  const notes = shownAnnotations(run);
  const drawsNotes = hasNotes && (tree?.present ?? ORIGINAL_BRANCH) === ORIGINAL_BRANCH && editedAnnotation === undefined;
  const hasTask = isInLesson || challenge !== undefined || showsRecovery || notes.some(({ type }) => type === 'question');
  const unrevealed = revealedClusterKey === clusterKey ? undefined : challenge;
  const { opened } = sources.overlay.getState();
  const hasComingQuestion = 'projector' in opened && marks.some(({ type, at }) => type === 'question' && at > run.playhead());
  const disclosure = disclose({ activity, isInAssignment, challenge: unrevealed, marks: notes, hasComingQuestion, answered });
  const { isPresentationMode } = sources.settings.getState();
  const isProjected = 'projector' in opened;
  const noteParts = drawsNotes ? partsOfNotes(run) : undefined;
  const isOwnPicture = activity.type === 'free' && challenge === undefined && noteParts === undefined;
  const isForAudience = isEmbedded || isPresentationMode || isProjected;
  const { logs } = run.scenario;
  return {
    isPhone: size.form !== 'desktop',
    height: size.height,
    width: size.width * ('lessonEditor' in opened ? SHARE_BESIDE_EDITOR : 1),
    isEmbedded,
    isProjected,
    disclosure,
    notes,
    isPresentationMode,
    opensConsole: isOwnPicture && !isForAudience && logs === undefined && hasRoomForOpenConsole(size),
    text: editedAnnotation !== undefined ? 'editor' : hasTask ? 'task' : undefined,
    // A cluster that loses members keeps its room.
    memberCount: Math.max(run.scenario.members, run.publishedFrame().members.length),
    givenLength: logs && Math.max(0, ...Object.values(logs).map(({ terms }) => terms.length)),
    storeNeeds: lessonView?.storeNeeds,
    isInLesson,
    activity,
    lesson: lessonView,
    rowSubject: activity.type === 'tutorial' && activity.row === tutorialSubject?.row ? tutorialSubject.subject : undefined,
    challenge,
    hasUnsafeSwitch: run.scenario.unsafe !== undefined,
    noteParts,
    noteView: hasNotes ? notes.findLast(({ show }) => show !== undefined)?.show : undefined,
  };
}

/** The parts of the last note at the playhead, or else of the next one, until the run's challenge begins. */
function partsOfNotes(run: Run): RequestInput['noteParts'] {
  const { marks, challenge } = run.state().annotations;
  const time = run.playhead();
  if (challenge !== undefined && time >= challenge.at) return undefined;
  const stopTime = (annotationsAt(marks, run)[0] ?? marks.find(({ at }) => at > time))?.at;
  return marks.findLast(({ at }) => at === stopTime)?.draw;
}
