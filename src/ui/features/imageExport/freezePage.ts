/** Takes a still copy of the page, because playback may continue while it is captured, and makes an image's app from that copy. */

import { timelineUntil } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { type AppServices, createAppServices } from '../../core/appContext.tsx';
import type { Arrangement } from '../../core/arrangement/arrange.ts';
import type { ArrangementInputs } from '../../core/arrangement/arrangementStore.ts';
import type { OpenedState } from '../../core/arrangement/opened.ts';
import { endedProgramsOf } from '../../core/consoles/endedPrograms.ts';
import { keptStateOf } from '../../core/keptState.ts';
import type { PageState } from '../../core/stores/pageState.ts';
import type { SequenceView } from '../../core/stores/sequence.ts';
import type { SettingsStore } from '../../core/stores/settings.ts';
import { userStateOf } from '../../core/stores/userState.ts';

const SECOND = 1_000_000;

export interface FrozenPage {
  readonly run: Run;
  readonly opened: OpenedState;
  readonly inputs: ArrangementInputs;
  readonly pageState: Partial<PageState>;
  readonly sequence: Partial<SequenceView>;
  /** The choices that components hold themselves, such as the log's zoom. */
  readonly kept: Readonly<Record<string, unknown>>;
}

export function freezePage(app: AppServices): FrozenPage {
  const original = app.runs.getState().run;
  const run = freezeRun(original);
  userStateOf(run).setState(userStateOf(original).getState());
  endedProgramsOf(run).setState(endedProgramsOf(original).getState(), true);
  const pageState = dataOf(app.pageState.getState());
  const exampleCalls = new WeakMap([[run, pageState.exampleCalls?.get(original) ?? run.exampleCalls]]);
  return {
    run,
    opened: app.arrangement.opened(),
    inputs: app.arrangement.inputs(),
    pageState: { ...pageState, exampleCalls, editedAnnotation: undefined },
    sequence: dataOf(app.sequence.getState()),
    kept: keptStateOf(app).values(),
  };
}

/** The app's arrangement never changes. */
export function createImageApp(page: FrozenPage, arranged: Arrangement, root: HTMLElement, settings: SettingsStore): AppServices {
  const base = createAppServices(root, settings, page.run, () => page.run);
  const app = { ...base, arrangement: { ...base.arrangement, getState: () => arranged } };
  app.runs.getState().setActivity(page.inputs.activity);
  app.pageState.setState(page.pageState);
  app.sequence.setState(page.sequence);
  app.selection.setState({ selected: arranged.selected });
  keptStateOf(app).restore(page.kept);
  return app;
}

/** A store's state without its methods, which would change that store. */
function dataOf<State extends object>(state: State): Partial<State> {
  return Object.fromEntries(Object.entries(state).filter(([, value]) => typeof value !== 'function')) as Partial<State>; // a subset
}

function freezeRun(run: Run): Run {
  const frame = run.drawnFrame();
  const playhead = run.playhead();
  const live = run.live();
  const state = { ...run.state(), playing: false };
  const workload = run.timeline().workload?.filter(({ second }) => second * SECOND <= playhead);
  // Cloned because the run mutates its timeline in place.
  const timeline = structuredClone({ ...timelineUntil(run.timeline(), playhead), workload });
  return {
    ...run,
    state: () => state,
    subscribe: () => () => undefined,
    playhead: () => playhead,
    live: () => live,
    frame: () => frame,
    latestFrame: () => frame,
    drawnFrame: () => frame,
    timedFrame: () => frame,
    publishedFrame: () => frame,
    discreteFrame: () => frame,
    timeline: () => timeline,
    animate: () => false,
    setHeadlineWording: () => undefined,
    play: () => undefined,
    pause: () => undefined,
    dispose: () => undefined,
  };
}
