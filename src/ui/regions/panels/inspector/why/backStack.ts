/** Follows links to causes, and keeps the stack of places to which Back returns. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Run } from '../../../../../workers/index.ts';
import type { AppServices } from '../../../../core/appContext.tsx';
import type { PhoneTab } from '../../../../core/stores/pageState.ts';
import type { Panels } from '../../../../core/stores/panels.ts';
import type { Selectable } from '../../../../core/stores/selection.ts';

/** The playhead, the selection and the panels before a link was followed. */
interface BackEntry extends Pick<Panels, 'open' | 'inspected'> {
  readonly time: number;
  readonly tab: PhoneTab;
  readonly selected: Selectable | undefined;
}

type Navigator = Pick<AppServices, 'runs' | 'selection' | 'panels' | 'pageState' | 'inspect'>;

/** Each run has its own stack, because times and events mean nothing in another run. */
const stacks = new WeakMap<Run, StoreApi<readonly BackEntry[]>>();

export function backStackOf(run: Run): StoreApi<readonly BackEntry[]> {
  const stack = stacks.get(run) ?? createStore<readonly BackEntry[]>()(() => []);
  stacks.set(run, stack);
  return stack;
}

/** Pauses at `time`, if one is given, and inspects `item`. */
export function followCause(app: Navigator, item: Selectable, time?: number): void {
  const { run } = app.runs.getState();
  const { open, inspected } = app.panels.getState();
  const { tab } = app.pageState.getState();
  const place: BackEntry = { time: run.playhead(), tab, selected: app.selection.getState().selected, open, inspected };
  backStackOf(run).setState((places) => [...places, place], true);
  if (time !== undefined) run.seek(time);
  app.inspect(item);
}

/** Returns to the time, selection and panels from which the last link was followed. */
export function goBack(app: Navigator): void {
  const { run } = app.runs.getState();
  const stack = backStackOf(run);
  const place = stack.getState().at(-1);
  if (place === undefined) return;
  stack.setState((places) => places.slice(0, -1), true);
  run.seek(place.time);
  app.selection.getState().select(place.selected);
  const panels = app.panels.getState();
  // The inspector may have replaced the panel that the link was in.
  if (!place.open.includes('inspector')) panels.close('inspector');
  for (const panel of place.open) panels.show(panel);
  panels.inspect(place.inspected);
  app.pageState.getState().setTab(place.tab);
}

/** Moves the focus from a button that is about to be unmounted to its panel, so that keyboard users keep their place. */
export function keepFocusInPanel(button: Element | null): void {
  button?.closest<HTMLElement>('section[tabindex]')?.focus({ preventScroll: true });
}
