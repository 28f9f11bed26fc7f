// @vitest-environment happy-dom
/** The companion's headline and its wait for a result. */
import { act, type ComponentType } from 'react';
import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { AppProvider, type AppServices } from '../../../../src/ui/core/appContext.tsx';
import { articlePage } from '../../../../src/ui/learn/catalog/articlePage.ts';
import { CompanionNavigation, CompanionText } from '../../../../src/ui/learn/tutorial/Companion.tsx';
import { ROWS } from '../../../../src/ui/learn/tutorial/rows/table.ts';
import { useFastForward } from '../../../../src/ui/learn/tutorial/useFastForward.ts';
import { useExplanation } from '../../../../src/ui/regions/headline/useExplanation.ts';
import { useStatus } from '../../../../src/ui/regions/headline/useStatus.ts';
import { createTestRoot } from '../../testRoot.ts';
import { consolesOf, createInlineApp, openRowWithId, pass } from './inlineApp.ts';

function mount(app: AppServices, Part: ComponentType) {
  const element = document.createElement('div');
  const root = createTestRoot(element);
  const render = () =>
    act(() =>
      root.render(
        <AppProvider app={app}>
          <Part />
        </AppProvider>,
      ),
    );
  render();
  return { element, render, unmount: () => act(root.unmount) };
}

test('the headline has the results of this topic, and not of the one before', async () => {
  const app = createInlineApp(false);
  const Activity = () => useExplanation().activity?.type;
  function headline() {
    const { element, unmount } = mount(app, Activity);
    const { textContent } = element;
    unmount();
    return textContent;
  }
  for (const id of [44, 45]) {
    await openRowWithId(app, id);
    await pass(app, 0);
    expect(headline()).not.toBe('result');
    consolesOf(app).getState().submit(1, 'member list');
    await pass(app, 0.3);
    expect(headline()).toBe('result');
  }
});

test('a long wait can be fast-forwarded, and its end restores the speed', async () => {
  const app = createInlineApp(false);
  await openRowWithId(app, 38);
  const { run } = app.runs.getState();
  vi.useFakeTimers();
  let isWaiting = true;
  let fastForward: (() => void) | undefined;
  const { render } = mount(app, function Probe() {
    fastForward = useFastForward(isWaiting);
    return undefined;
  });
  expect(fastForward).toBeUndefined();
  act(() => void vi.advanceTimersByTime(4_000));
  act(() => fastForward?.());
  expect(run.state().speed).toBe(10);
  isWaiting = false;
  render();
  expect(fastForward, 'a late click is absorbed').toBeDefined();
  fastForward?.();
  act(() => void vi.advanceTimersByTime(1_000));
  expect([run.state().speed, fastForward]).toEqual([1, undefined]);
});

test.each([
  [18, /still waiting/],
  [19, /Paused just after/],
  [20, /only n1 has applied/],
])('row %i describes its paused picture only until the run plays on', async (id, description) => {
  const app = createInlineApp(false);
  function text() {
    const { element, unmount } = mount(app, () => <CompanionText isBrief={false} />);
    const { textContent } = element;
    unmount();
    return textContent;
  }
  await openRowWithId(app, id);
  await pass(app, 0);
  expect(text()).toMatch(description);
  await pass(app, 0.3);
  expect(text()).not.toMatch(description);
});

test('a row whose task is done in a dialog has no headline', async () => {
  const app = createInlineApp(false);
  const hasHeadline: boolean[] = [];
  for (const id of [7, 8, 9]) {
    await openRowWithId(app, id);
    await pass(app, 0);
    const { element, unmount } = mount(app, () => useStatus().statement);
    hasHeadline.push(element.textContent !== '');
    unmount();
  }
  expect(hasHeadline).toEqual([false, false, true]);
});

test('Continue returns to a topic until it is finished', async () => {
  const app = createInlineApp(false);
  const position = ROWS.findIndex(({ ids }) => ids.includes(44));
  async function nextAfterLook(): Promise<string | undefined> {
    await pass(app, 0.3);
    app.runs.getState().run.play();
    mount(app, CompanionNavigation).unmount();
    return articlePage({ app, messages: ENGLISH, language: 'en', progress: {} }, '').next?.title;
  }
  await openRowWithId(app, 44);
  for (const line of ROWS[position]?.opens.commands ?? []) {
    expect(await nextAfterLook()).toBe(`Continue at topic ${position + 1}`);
    consolesOf(app).getState().submit(1, line);
  }
  expect(await nextAfterLook()).toBe(`Continue at topic ${position + 2}`);
});
