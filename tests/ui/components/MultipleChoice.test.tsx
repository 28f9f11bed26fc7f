// @vitest-environment happy-dom
/** A multiple-choice question: its letter keys, its labels, and what a screen reader gets, also for Figure 7 as homework. */

import { act, type ComponentProps, type ReactNode, useState } from 'react';
import { expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import type { Choice } from '../../../src/assignments/index.ts';
import { analyzeFigure, FIGURE_7 } from '../../../src/figures/index.ts';
import { ENGLISH, type FigureTopic, figureQuestions } from '../../../src/i18n/index.ts';
import { keysOf, lettersOf } from '../../../src/ui/components/question/answerLetters.ts';
import { MultipleChoice } from '../../../src/ui/components/question/MultipleChoice.tsx';
import { AppProvider, type AppServices, MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { handleShortcut } from '../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { QuestionTask } from '../../../src/ui/learn/assignments/QuestionTask.tsx';
import { VoteBars } from '../../../src/ui/learn/classroom/VoteBars.tsx';
import type { LessonState } from '../../../src/ui/learn/lessons/player/lessonState.ts';
import { AnswerExplanation } from '../../../src/ui/learn/lessons/Question.tsx';
import { createInlineApp } from '../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../testRoot.ts';

// A question reads only these stores.
const RUNS = createStore(() => ({}));
const APP = { settings: createSettings(undefined), arrangement: createStore(() => ({})), runs: RUNS } as unknown as AppServices;

function render(children: ReactNode, app = APP) {
  const page = document.body.appendChild(document.createElement('div'));
  const root = createTestRoot(page);
  act(() =>
    root.render(
      <AppProvider app={app}>
        <MessagesProvider messages={ENGLISH}>{children}</MessagesProvider>
      </AppProvider>,
    ),
  );
}

const textsOf = (selector: string) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());
const pressed = () => textsOf('[aria-pressed="true"]');

function press(key: string, selector = 'body'): void {
  act(() => void document.querySelector(selector)?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
}

function Ask({ texts, ...props }: { readonly texts: string } & Partial<ComponentProps<typeof MultipleChoice>>) {
  const [chosen, setChosen] = useState<readonly number[]>([]);
  const options = texts.split(' ').map((text) => ({ text }));
  return <MultipleChoice options={options} chosen={chosen} onChoose={(_, toggled) => setChosen(toggled)} {...props} />;
}

it('takes a letter key, except in a field or a menu, and past its last option', () => {
  render(
    <>
      <Ask texts="n1 n2" />
      <input />
      <div role="menu" />
    </>,
  );
  for (const selector of ['input', '[role="menu"]']) press('a', selector);
  press('c');
  expect(pressed()).toEqual([]);
  press('B');
  expect(pressed()).toEqual(['B n2']);
});

it('gives a key to the question in the open dialog, and among several to the one with the focus', () => {
  render(
    <>
      <Ask texts="n1 n2" />
      <dialog open>
        <Ask texts="n3 n4" />
      </dialog>
      <dialog id="tasks">
        <Ask texts="n5 n6" />
        <Ask texts="n7 n8" labelledBy="last" />
      </dialog>
    </>,
  );
  press('a');
  press('a', '#tasks');
  press('b', '[aria-labelledby="last"] button');
  expect(pressed()).toEqual(['A n3', 'B n8']);
});

it('leaves the page its own letters unless it has the focus', () => {
  render(<Ask texts="1 2 3 4 5 6 7 8 9" />);
  const toggled: string[] = [];
  const arrangement = { dispatch: ({ panel }: { panel: string }) => toggled.push(panel) };
  const overlay = { getState: () => ({ opened: {} }) };
  const settings = createSettings(undefined);
  // The key I needs only these services.
  const app = { settings, overlay, arrangement, runs: RUNS, scheduler: { wake: () => undefined } } as unknown as AppServices;
  const event = { key: 'i', shiftKey: false, ctrlKey: false, metaKey: false, altKey: false };
  act(() => void handleShortcut(app, { ...event, target: document.body }));
  expect([toggled, pressed()]).toEqual([['inspector'], []]);
  act(() => void handleShortcut(app, { ...event, target: document.querySelector('button') }));
  expect([toggled, pressed()]).toEqual([['inspector'], ['I 9']]);

  // Without single-key shortcuts, only a question that has the focus takes its letters.
  settings.getState().setSingleKeyShortcuts(false);
  for (const key of ['i', 'a']) expect(handleShortcut(app, { ...event, key, target: document.body })).toBe(false);
  act(() => void handleShortcut(app, { ...event, key: 'b', target: document.querySelector('button') }));
  expect(pressed()).toContain('B 2');
});

it.each<[string[], string[], (string | undefined)[]]>([
  [
    ['S1', '2'],
    ['A', 'B'],
    ['a', 'b'],
  ],
  [['C', 'B', 'A'], [], ['c', 'b', 'a']],
  [['leader', '(a)', 'b)'], [], [undefined, 'a', 'b']],
  [['a', 'A', 'b'], [], [undefined, undefined, 'b']],
])('labels %j with %j, and has the keys %j', (texts, letters, keys) => {
  expect([lettersOf(texts), keysOf(texts)]).toEqual([letters, keys]);
});

it('says in words which answers of a vote are right', () => {
  render(<VoteBars answers={['Yes', 'No', 'Later']} verdicts={[false, true, true]} rounds={[[5, 12, 1]]} />);
  expect([...document.querySelectorAll('li')].map((li) => li.getAttribute('aria-label'))).toEqual([
    'A: 5',
    'B (right answer): 12',
    'C (right answer): 1',
  ]);
});

it('explains every right answer, with a colon only before a reason', () => {
  const answers = [
    { text: '3', isRight: true, why: 'A majority.' },
    { text: '4', isRight: false, why: '' },
    { text: '5', isRight: true, why: '' },
  ];
  const question = { type: 'question', at: 0, text: 'How many?', answers } as const;
  // The component reads only these fields.
  const current = { steps: [{ type: 'ask' }, { type: 'explain' }], at: 1, chosen: new Map([[0, 1]]) } as unknown as LessonState;
  render(<AnswerExplanation current={current} question={question} />, createInlineApp(false));
  expect(textsOf('li')).toEqual(['4 (wrong answer)', '3: (right answer) A majority.', '5 (right answer)']);
});

function Homework({ topic }: { readonly topic: FigureTopic }) {
  const [question] = useState(() => figureQuestions(FIGURE_7, analyzeFigure(FIGURE_7), [topic], { en: ENGLISH, zh: ENGLISH })[0]);
  const [selected, onSelect] = useState<Choice>();
  const [committed, onCommit] = useState<Choice>();
  return question && <QuestionTask {...{ question, selected, committed, onSelect, onCommit }} />;
}

const submit = () => act(() => document.querySelector<HTMLElement>('fieldset > button')?.click());

it('shows Figure 7 as a table, and its members without a second letter', () => {
  render(<Homework topic="win" />);
  expect(textsOf('th[scope="row"]')).toEqual(FIGURE_7.names);
  expect(textsOf('tbody tr:nth-child(3) td').join('')).toBe('1114');
  expect(textsOf('[data-answer]')).toEqual(FIGURE_7.names);
  for (const key of ['a', 'b', 'l', 'e', 'e']) press(key);
  expect(pressed()).toEqual(['L', 'a', 'b']);
  expect(document.body.innerHTML).not.toMatch(/data-verdict|data-right|would vote/);
  submit();
  expect(pressed()).toEqual(['L (right answer)', 'a (right answer)', 'b (wrong answer)']);
  expect(textsOf('li')[3]).toMatch(/^c: \(right answer\) Applies, but you did not choose it/);
});

it('gives the verdict of a wrong safe index in words, and keeps the first answer', () => {
  render(<Homework topic="safe" />);
  submit();
  press('h');
  submit();
  press('a');
  expect(textsOf('[data-answer][data-verdict]')).toEqual(['9 (right answer)', '10 (wrong answer)']);
  expect(textsOf('[data-question-status]')).toEqual(['Incorrect.']);
});
