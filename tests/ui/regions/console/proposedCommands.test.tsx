// @vitest-environment happy-dom
/** Pressing a proposed command fills the prompt of an idle session, and runs nothing. */

import { act } from 'react';
import { beforeEach, expect, it } from 'vitest';
import { FillPromptContext } from '../../../../src/ui/components/proposal/ProposedCommand.tsx';
import { fillPrompt } from '../../../../src/ui/core/actions/fillPrompt.ts';
import { AppProvider, type AppServices, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { useArrangement } from '../../../../src/ui/core/hooks.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { InlineMarkup, stripMarkup } from '../../../../src/ui/regions/annotations/InlineMarkup.tsx';
import { ConsolePane } from '../../../../src/ui/regions/console/ConsolePane.tsx';
import { createSceneRun } from '../../inlineRun.ts';
import { consolesOf, pass, printed } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

const TASK = 'Not `del a`, but `put KEY VALUE`{prompt}.';
let app: AppServices;

function Page() {
  return (
    <FillPromptContext value={(line) => fillPrompt(app, line)}>
      <InlineMarkup>{TASK}</InlineMarkup>
      {useArrangement(({ phoneTab }) => phoneTab === 'stage') && <ConsolePane />}
    </FillPromptContext>
  );
}

beforeEach(async () => {
  const run = createSceneRun('single');
  app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const root = createTestRoot(document.body.appendChild(document.createElement('div')));
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <Page />
      </AppProvider>,
    ),
  );
});

const consoles = () => consolesOf(app).getState();
const proposals = () => [...document.querySelectorAll<HTMLElement>('[data-proposal]')];
const press = (text: string) =>
  act(async () =>
    proposals()
      .findLast(({ textContent }) => textContent.startsWith(text))
      ?.click(),
  );
const input = () => document.activeElement as HTMLInputElement; // a press focuses the prompt
const selected = () => input().value.slice(input().selectionStart ?? 0, input().selectionEnd ?? 0);
const enter = (line: string) =>
  act(async () => {
    consoles().setOpen(true);
    consoles().submit(consoles().active, line);
    await pass(app, 3);
  });

it('keeps the punctuation after a command on its line', () => {
  expect(proposals()[0]?.parentElement?.textContent).toBe('put KEY VALUE.');
  expect(document.body.textContent).toMatch(/^Not del a, but put KEY VALUE\.(?!\.)/);
});

it('fills the prompt from another tab, and selects one placeholder after the other', { tags: 'long' }, async () => {
  expect(stripMarkup(TASK)).toBe('Not del a, but put KEY VALUE.');
  expect(proposals()).toHaveLength(1);
  await act(async () => app.arrangement.dispatch({ type: 'set', phoneTab: 'store' }));
  await press('put');
  expect([input().value, selected(), printed(app, ['echo'])]).toEqual(['put KEY VALUE', 'KEY', '']);
  // A predictive keyboard inserts a word with its space. React notices only a value that is set through the native setter.
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(input(), 'put foo  VALUE');
  input().setSelectionRange(8, 8);
  await act(async () => input().dispatchEvent(new InputEvent('input', { inputType: 'insertText', data: 'foo ', bubbles: true })));
  expect([input().value, selected()]).toEqual(['put foo VALUE', 'VALUE']);
});

it('replaces a put that waits for its value, but leaves a watch running', { tags: 'long' }, async () => {
  const sessions = () => consoles().tabs.map(({ session }) => session.running?.line ?? session.input);
  await enter('put a');
  await press('put a');
  expect(sessions()).toEqual(['put a VALUE']);
  await enter('watch a');
  await press('put KEY');
  expect(sessions()).toEqual(['watch a', 'put KEY VALUE']);
});

it('guides only after a lone help or lease grant, with one tab stop', { tags: 'long' }, async () => {
  for (const line of [
    'etcdctl lease grant 60 | cat',
    'lease grant 60\nversion',
    "sh -c 'etcdctl lease grant 60'",
    'help | head -1',
  ])
    await enter(line);
  expect(proposals()).toHaveLength(1);
  await enter('help');
  expect(printed(app)).not.toContain('alarm disarm');
  await enter('lease grant 60');
  const id = /(\w+) granted.*$/.exec(printed(app))?.[1];
  const [, first, ...others] = proposals().filter((button) => !button.hasAttribute('tabindex'));
  expect([first?.textContent, others]).toEqual([`put KEY VALUE --lease=${id}`, []]);
  await act(async () => first?.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true })));
  expect(document.activeElement?.textContent).toBe('timetolive');
  await press('timetolive');
  expect(input().value).toBe(`lease timetolive ${id}`);
});
