// @vitest-environment happy-dom
/** The replicated log rendered in a DOM: cell attributes, arrow-key navigation and linked highlighting. */
import { act } from 'react';
import { beforeEach, expect, it } from 'vitest';
import { loadDrill, playingChallenge } from '../../../../src/lessons/index.ts';
import { AppProvider, type AppServices, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { GAP } from '../../../../src/ui/regions/log/columnWidths.ts';
import { ReplicatedLog } from '../../../../src/ui/regions/log/ReplicatedLog.tsx';
import { createSceneRun, put } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

let app: AppServices;
let page: HTMLElement;

beforeEach(async () => {
  page = document.createElement('div');
  document.body.append(page);
  app = createAppServices(document.documentElement, createSettings(undefined), createSceneRun('partition'), () =>
    createSceneRun('open'),
  );
  const root = createTestRoot(page);
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <ReplicatedLog />
      </AppProvider>,
    ),
  );
});

const cell = (member: number, index: number) => {
  const found = page.querySelector<HTMLElement>(`td[data-member="${member}"][data-index="${index}"]`);
  if (found === null) throw new Error(`no cell of n${member} at ${index}`);
  return found;
};

it('labels each cell with its member, its entry and the state of that entry', { tags: 'long' }, () => {
  const { highestCommitIndex } = app.runs.getState().run.frame();
  expect(page.querySelector('[role="grid"]')).not.toBeNull();
  expect(cell(1, highestCommitIndex).querySelector('[aria-hidden]')?.textContent).toBe('term2conflictcolor=red');
  expect({ ...cell(1, highestCommitIndex).dataset }).toMatchObject({ term: '2', fill: 'disk', kind: 'put', doomed: 'true' });
  expect({ ...cell(4, highestCommitIndex).dataset }).toMatchObject({ term: '3', fill: 'applied', kind: 'noop' });
  expect(cell(4, highestCommitIndex).dataset.doomed).toBeUndefined();
  expect(hiddenTextOf(cell(1, highestCommitIndex))).toBe(
    `Index ${highestCommitIndex}, term 2, put color red, persisted on n1, which does not know it to be committed, conflicts with the committed entry of term 3`,
  );
  expect([...page.querySelectorAll('tbody')].map((group) => group.dataset.quorum)).toEqual(['false', 'true']);
});

const hiddenTextOf = (element: Element | null) => element?.querySelector('.visually-hidden')?.textContent;
const rowOf = (member: number) => page.querySelector(`[data-member-row="${member}"]`);
const markerOf = (member: number) => rowOf(member)?.querySelector<HTMLElement>('[data-commit-marker]');

it('prints and marks the commit index of each member, and none for a member that is down', { tags: 'long' }, async () => {
  const { run } = app.runs.getState();
  const { highestCommitIndex: index } = run.frame();
  const printed = () => [1, 4].map((member) => rowOf(member)?.querySelector('[data-commit]')?.textContent);
  expect(printed()).toEqual([`${index - 1}`, `${index}`]);
  expect(hiddenTextOf(rowOf(4))).toBe(`leader, commit index ${index}, group B`);
  const [behind = 0, ahead = 0] = [1, 4].map((member) => Number.parseFloat(markerOf(member)?.style.left ?? ''));
  expect(ahead - behind).toBeCloseTo(Number.parseFloat(cell(4, index).style.width) + GAP);
  expect([index - 1, index].map((at) => cell(4, at).dataset.settled)).toEqual(['true', undefined]);
  await act(async () => {
    run.act({ type: 'crash', member: 4 });
    await run.advanceTo(run.live() + 1_000);
  });
  expect(printed()).toEqual([`${index - 1}`, 'down']);
  expect(hiddenTextOf(rowOf(4))).toMatch(/^down(, group B)?$/);
  expect(markerOf(4)).toBeNull();
});

it('moves the focus by arrow keys, also between islands, and highlights the same entry in every row', {
  tags: 'long',
}, async () => {
  const { highestCommitIndex } = app.runs.getState().run.frame();
  await act(async () => cell(1, highestCommitIndex).focus());
  await press('ArrowDown');
  expect(document.activeElement).toBe(cell(2, highestCommitIndex));
  await press('ArrowDown');
  expect(document.activeElement).toBe(cell(3, highestCommitIndex));
  await press('ArrowRight');
  expect(document.activeElement).toBe(cell(3, highestCommitIndex + 1));
  expect([...page.querySelectorAll('[role="grid"] td[tabindex="0"]')]).toEqual([cell(3, highestCommitIndex + 1)]);
  await press('ArrowLeft');
  await press('Enter');
  expect(app.selection.getState().selected).toEqual({ type: 'entry', term: 3, index: highestCommitIndex });
  expect(
    [...page.querySelectorAll<HTMLElement>('td[aria-selected="true"]')].map((highlighted) => highlighted.dataset.member),
  ).toEqual(['3', '4', '5']);
});

it('keeps the focus in the grid when the focused cell scrolls out', { tags: 'long' }, async () => {
  const { run } = app.runs.getState();
  const focused = cell(4, Number(page.querySelector('section')?.dataset.first));
  await act(async () => focused.focus());
  await act(async () => {
    for (let call = 10; call < 50; call++) run.act(put(call, 4, 'k', 'v'));
    await run.advanceTo(run.live() + 200_000);
  });
  expect(focused.isConnected).toBe(false);
  expect(document.activeElement).toBe(cell(4, Number(page.querySelector('section')?.dataset.first)));
});

const indexes = () => [...page.querySelectorAll('th[aria-colindex]')].map((header) => header.textContent);
const press = (key: string) =>
  act(async () => document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
/** Scrolls to the beginning of n5's row. */
async function goHome() {
  await act(async () => cell(5, app.runs.getState().run.frame().highestCommitIndex).focus());
  await press('Home');
}

it('has one button for the start-up entries, which opens them until the log is followed again', { tags: 'long' }, async () => {
  await goHome();
  expect(indexes().slice(0, 2)).toEqual(['1–12', '13']);
  expect(document.activeElement).toBe(cell(5, 12).querySelector('button'));
  expect(document.activeElement?.textContent).toBe('start-up');
  await press('Enter');
  expect(document.activeElement).toBe(cell(5, 1));
  expect(cell(5, 1).textContent).toContain('config');
  expect(app.selection.getState().selected).toBeUndefined();
  await act(async () => [...page.querySelectorAll('button')].find(({ textContent }) => textContent === 'Latest')?.click());
  await goHome();
  expect(indexes()[0]).toBe('1–12');
});

it('marks the start-up cell while one of its entries is pointed at, and opens it for a selected one', {
  tags: 'long',
}, async () => {
  await goHome();
  await act(async () => app.selection.getState().hover({ type: 'entry', term: 2, index: 13 }));
  expect(cell(5, 12).dataset.related).toBeUndefined();
  await act(async () => app.selection.getState().hover({ type: 'entry', term: 2, index: 6 }));
  expect(cell(5, 12).dataset.related).toBe('true');
  await act(async () => app.selection.getState().select({ type: 'entry', term: 2, index: 12 }));
  expect(cell(5, 12).dataset.detail).toBe('term');
  expect(cell(5, 12).querySelector('button')).toBeNull();
});

it.each(['note', 'challenge'])('shows each start-up entry beside a %s', { tags: 'long' }, async (text) => {
  const { run } = app.runs.getState();
  const { challenge } = playingChallenge((await loadDrill('wipedMember')).challenge);
  const marks = [{ type: 'caption', at: run.playhead(), text: 'Entry 6 is a no-op.' } as const];
  await act(async () => {
    run.setAnnotations(text === 'note' ? { title: '', marks } : { title: '', marks: [], challenge });
    app.arrangement.refresh();
  });
  await goHome();
  expect(document.activeElement).toBe(cell(5, 1));
});

it('zooms in to the text of every entry, and only then needs its scrollbar', { tags: 'long' }, async () => {
  // Opens the start-up entries, which have no room for their texts.
  await act(async () => app.selection.getState().select({ type: 'entry', term: 2, index: 12 }));
  const zoom = () => act(async () => page.querySelector<HTMLElement>('button[aria-label^="Zoom"]')?.click());
  const state = () => [page.querySelector('td[data-detail="term"]') !== null, page.querySelector('[role="slider"]') !== null];
  expect(cell(1, app.runs.getState().run.frame().highestCommitIndex).textContent).toContain('color=red');
  expect(state()).toEqual([true, false]);
  await zoom();
  expect(state()).toEqual([false, true]);
  await zoom();
  expect(state()).toEqual([true, false]);
});

it('marks nextIndex and matchIndex on demand, and says which of two leaders keeps them', { tags: 'long' }, async () => {
  const click = (selector: string) => act(async () => page.querySelector<HTMLElement>(selector)?.click());
  const headerOf = (member: number) => page.querySelector(`[data-member-row="${member}"] th`)?.textContent;
  const caption = () => page.querySelector('[data-region="progress"]')?.textContent;
  const { highestCommitIndex } = app.runs.getState().run.frame();
  expect(headerOf(5)).not.toContain('nextIndex');
  await click('[aria-label="nextIndex and matchIndex"]');
  // The entry after the commit index is in flight.
  expect(headerOf(5)).toContain(
    `At leader n4: nextIndex ${highestCommitIndex + 2}, matchIndex ${highestCommitIndex}, state replicate`,
  );
  expect(caption()).toContain('at n4, term 3');
  await click('[data-action="otherLeader"]');
  expect(caption()).toContain('at n1, term 2');
  expect(headerOf(5)).toContain(`At leader n1: nextIndex ${highestCommitIndex + 1}, matchIndex ${highestCommitIndex - 1}`);
});
