// @vitest-environment happy-dom
/** Every kind of exercise has a lesson to take first, and a definition for each of its terms, in both languages. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { zh } from '../../../src/i18n/zh/index.ts';
import { LESSONS } from '../../../src/lessons/index.ts';
import { EXERCISE_KINDS, generateExercise } from '../../../src/practice/index.ts';
import { GlossaryText } from '../../../src/ui/components/glossary/GlossaryText.tsx';
import { AppProvider, type AppServices, MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { ExerciseCard } from '../../../src/ui/learn/practice/ExerciseCard.tsx';
import { prerequisiteOf } from '../../../src/ui/learn/practice/prerequisites.ts';
import { seedsOf } from '../../scale.ts';
import { createTestRoot } from '../testRoot.ts';

/** Any name in camel case or snake case, any flag, and the terms that are ordinary words. */
const TERM =
  /\w*[a-z][A-Z_]\w+|--\w+|\b(?:term|revision|version|compaction|watch|txn|linearizable|Figure 2)(?=s?\b)|线性一致|图 2/g;

const EXERCISES = EXERCISE_KINDS.flatMap((kind) => seedsOf(8).map((seed) => generateExercise(kind, seed)));

test.each(EXERCISE_KINDS)('%s has a lesson to take first', (kind) => {
  expect(LESSONS).toContain(prerequisiteOf(kind));
});

test.each([
  ['en', ENGLISH],
  ['zh', zh],
] as const)('%s: each term of a question is a button with its definition', async (language, messages) => {
  // A card reads only these stores.
  const app = { settings: createStore(() => ({ language })), arrangement: createStore(() => ({})) } as unknown as AppServices;
  const loader = document.createElement('div');
  createTestRoot(loader, { usesAct: false }).render(
    <AppProvider app={app}>
      <GlossaryText>Raft</GlossaryText>
    </AppProvider>,
  );
  await expect.poll(() => loader.querySelector('button')).not.toBeNull();

  for (const exercise of EXERCISES) {
    const markup = renderToStaticMarkup(
      <AppProvider app={app}>
        <MessagesProvider messages={messages}>
          <ExerciseCard exercise={exercise} choice={undefined} onAnswer={() => undefined} />
        </MessagesProvider>
      </AppProvider>,
    );
    const buttons = [...markup.matchAll(/aria-expanded="false">(.*?)</g)].map(([, text]) => text);
    const termsIn = (text: string) => new Set(text.match(TERM));
    const used = termsIn(markup.replace(/<.*?>/g, ' '));
    expect(buttons, exercise.kind).not.toEqual([]);
    expect(termsIn(buttons.join(' ')), exercise.kind).toEqual(used);
  }
});
