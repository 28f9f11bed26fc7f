/** Follows links to causes, and keeps the stack of places to which Back returns. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Run } from '../../../../../workers/index.ts';
import type { AppServices } from '../../../../core/appContext.tsx';
import type { Opened } from '../../../../core/arrangement/opened.ts';
import type { Selectable } from '../../../../core/stores/selection.ts';
import { seekFromInspector } from './seekFromInspector.ts';

/** The playhead, the selection and the panels before a link was followed. */
interface BackEntry extends Pick<Opened, 'selected' | 'beforeWhy' | 'panels' | 'phoneTab' | 'phonePanel'> {
  readonly time: number;
}

type Navigator = Pick<AppServices, 'runs' | 'arrangement' | 'inspect'>;

/** Each run has its own stack, because times and events mean nothing in another run. */
const stacks = new WeakMap<Run, StoreApi<readonly BackEntry[]>>();

/** @param initial its places, if the run has no stack yet */
export function backStackOf(run: Run, initial: readonly BackEntry[] = []): StoreApi<readonly BackEntry[]> {
  const stack = stacks.get(run) ?? createStore<readonly BackEntry[]>()(() => initial);
  stacks.set(run, stack);
  return stack;
}

/** Pauses at `time`, if one is given, and inspects `item`. */
export function followCause(app: Navigator, item: Selectable, time?: number): void {
  const { run } = app.runs.getState();
  const { selected, beforeWhy, panels, phoneTab, phonePanel } = app.arrangement.getState();
  const place: BackEntry = { time: run.playhead(), selected, beforeWhy, panels, phoneTab, phonePanel };
  backStackOf(run).setState((places) => [...places, place], true);
  app.inspect(item);
  if (time !== undefined) seekFromInspector(app, time);
}

/** Returns to the time, selection and panels from which the last link was followed. */
export function goBack(app: Navigator): void {
  const { run } = app.runs.getState();
  const stack = backStackOf(run);
  const place = stack.getState().at(-1);
  if (place === undefined) return;
  stack.setState((places) => places.slice(0, -1), true);
  // After a reload, the fields that were undefined are missing.
  const { time, selected, beforeWhy, ...opened } = place;
  seekFromInspector(app, time);
  // The inspector may have replaced the panel that the link was in.
  const focusTarget = opened.panels.findLast((panel) => !app.arrangement.getState().panels.includes(panel));
  app.arrangement.dispatch({ type: 'set', ...opened, selected, beforeWhy, focusTarget });
}

/** Moves the focus from a button that is about to be unmounted to its panel, so that keyboard users keep their place. */
export function keepFocusInPanel(button: Element | null): void {
  button?.closest<HTMLElement>('section[tabindex]')?.focus({ preventScroll: true });
}
