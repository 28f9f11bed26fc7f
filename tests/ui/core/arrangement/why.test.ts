// @vitest-environment happy-dom
/** What returns when Why? closes: the selection, the view, the panels and playback. */
import { describe, expect, test } from 'vitest';
import type { OpenedAction } from '../../../../src/ui/core/arrangement/reducer.ts';
import { followCause, goBack } from '../../../../src/ui/regions/panels/inspector/parts/backStack.ts';
import { seekFromInspector } from '../../../../src/ui/regions/panels/inspector/parts/seekFromInspector.ts';
import { LAPTOP, PHONE, visit } from './page.ts';

const QUESTION = { type: 'question', subject: { type: 'call', call: 1 }, askedAt: 0 } as const;
const MEMBER = { type: 'member', member: 2 } as const;
const CLOSE = { type: 'closePanel', panel: 'inspector' } as const;

test.each<OpenedAction>([
  CLOSE,
  { type: 'showRegion', region: 'sequence' },
  { type: 'showPanel', panel: 'rules' },
  { type: 'chooseView', viewMode: 'simple', timeView: undefined },
  { type: 'closeAll' },
])('the earlier selection returns after $type, wherever the answer’s links have led', (action) => {
  const page = visit();
  page.selection.getState().select(MEMBER);
  page.inspect(QUESTION);
  followCause(page, { type: 'call', call: 1 });
  goBack(page);
  if (action.type !== 'showRegion') followCause(page, { type: 'call', call: 1 });
  page.dispatch(action);
  expect(page.shown()).toMatchObject({ selected: MEMBER, beforeWhy: undefined });
});

test.each([MEMBER, undefined])('what the user selects meanwhile stays: %o', (item) => {
  const page = visit();
  page.selection.getState().select({ type: 'member', member: 1 });
  page.inspect(QUESTION);
  page.selection.getState().select(item);
  page.dispatch(CLOSE);
  expect(page.shown().selected).toEqual(item);
});

test('the log stands above the answer, and closing brings back the view, the panel and the maximized region', () => {
  const page = visit(LAPTOP, { value: { hall: true } });
  page.dispatch({ type: 'set', view: 'store', panels: ['rules'], maximized: 'stage' });
  const before = page.shown();
  page.inspect(QUESTION);
  expect(page.shown()).toMatchObject({ view: 'log', panels: ['inspector'], desktop: { column: 'log', panels: 'below' } });
  page.dispatch(CLOSE);
  expect(page.shown()).toEqual(before);
});

describe('after the answer has rewound the run', () => {
  function rewind(isPlaying: boolean, size = LAPTOP) {
    const page = visit(size);
    const { run } = page.runs.getState();
    if (isPlaying) run.play();
    else run.seek(2_000_000);
    page.inspect(QUESTION);
    for (const time of [1_000_000, 1_500_000]) seekFromInspector(page, time);
    return { page, run, playback: () => [run.state().playing, run.playhead()] };
  }

  test.each([true, false])('playback returns to playing: %s', (isPlaying) => {
    const { page, run, playback } = rewind(isPlaying);
    expect(playback()).toEqual([false, 1_500_000]);
    page.dispatch(CLOSE);
    expect(playback()).toEqual([isPlaying, isPlaying ? run.live() : 2_000_000]);
  });

  test('playback stays if the user has played on at live since', () => {
    const { page, run, playback } = rewind(true);
    run.backToLive();
    run.play();
    run.seek(500_000);
    page.dispatch(CLOSE);
    expect(playback()).toEqual([false, 500_000]);
  });

  test('a phone shows that moment in its other tabs, and plays again at live', () => {
    const { page, run, playback } = rewind(true, PHONE);
    page.dispatch({ type: 'set', phoneTab: 'stage' });
    expect([page.shown().selected, ...playback()]).toEqual([undefined, false, 1_500_000]);
    run.backToLive();
    expect(playback()).toEqual([true, run.live()]);
  });
});
