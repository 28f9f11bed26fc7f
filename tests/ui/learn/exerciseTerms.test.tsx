// @vitest-environment happy-dom
/** Every kind of exercise has a lesson to take first, and a definition for each of its terms, in both languages. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { ENGLISH, type Language } from '../../../src/i18n/index.ts';
import { zh } from '../../../src/i18n/zh/index.ts';
import { LESSONS, loadLesson } from '../../../src/lessons/index.ts';
import { EXERCISE_KINDS, type Exercise, generateExercise } from '../../../src/practice/index.ts';
import { GlossaryText } from '../../../src/ui/components/glossary/GlossaryText.tsx';
import { AppProvider, type AppServices, MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { prerequisiteOf } from '../../../src/ui/learn/lessons/prerequisites.ts';
import { ExerciseCard } from '../../../src/ui/learn/practice/ExerciseCard.tsx';
import { localize } from '../../../src/ui/regions/annotations/annotationHelpers.ts';
import { seedsOf } from '../../scale.ts';
import { createTestRoot } from '../testRoot.ts';

/** Any name in camel case or snake case, any flag, and the terms that are ordinary words. */
const TERM =
  /\w*[a-z][A-Z_]\w+|--\w+|\b(?:term|revision|version|compaction|watch|txn|linearizable|Figure 2)(?=s?\b)|线性一致|图 2/g;

const EXERCISES = EXERCISE_KINDS.flatMap((kind) => seedsOf(8).map((seed) => generateExercise(kind, seed)));

const FIGURE_2_VARIABLE =
  /\b(?:currentTerm|votedFor|(?:commit|next|match)Index|lastApplied|(?:prev|last)Log(?:Index|Term)|leader(?:Id|Commit)|candidateId|voteGranted|success)\b/g;

/** A card reads only these stores. */
const appIn = (language: Language) =>
  ({
    settings: createStore(() => ({ language })),
    arrangement: createStore(() => ({})),
    runs: createStore(() => ({})),
  }) as unknown as AppServices;

function markupOf(exercise: Exercise, language: Language): string {
  return renderToStaticMarkup(
    <AppProvider app={appIn(language)}>
      <MessagesProvider messages={language === 'zh' ? zh : ENGLISH}>
        <ExerciseCard exercise={exercise} choice={undefined} onAnswer={() => undefined} />
      </MessagesProvider>
    </AppProvider>,
  );
}

test.each(EXERCISE_KINDS)('%s uses only the variables of Figure 2 that its lesson or an earlier one introduces', async (kind) => {
  expect(LESSONS).toContain(prerequisiteOf(kind));
  const taken = LESSONS.slice(0, LESSONS.indexOf(prerequisiteOf(kind)) + 1);
  const lessons = await Promise.all(taken.map(({ id }) => loadLesson(id)));
  const marks = lessons.flatMap(({ scenes }) => scenes.flatMap((scene) => scene.marks));
  const rightAnswers = marks.flatMap((mark) => (mark.type === 'question' ? mark.answers.filter(({ isRight }) => isRight) : []));
  const texts = [...marks.map(({ text }) => text), ...rightAnswers.map(({ why }) => why)];
  const used = new Set(seedsOf(12).flatMap((seed) => markupOf(generateExercise(kind, seed), 'en').match(FIGURE_2_VARIABLE) ?? []));
  for (const language of ['en', 'zh'] as const) {
    const taught = texts.flatMap((text) => localize(language, text).match(FIGURE_2_VARIABLE) ?? []);
    expect(
      [...used].filter((name) => !taught.includes(name)),
      language,
    ).toEqual([]);
  }
});

test.each(['en', 'zh'] as const)('%s: each term of a question shows its definition', async (language) => {
  const loader = document.createElement('div');
  createTestRoot(loader, { usesAct: false }).render(
    <AppProvider app={appIn(language)}>
      <GlossaryText>Raft</GlossaryText>
    </AppProvider>,
  );
  await expect.poll(() => loader.querySelector('[data-glossary-term]')).not.toBeNull();

  for (const exercise of EXERCISES) {
    const markup = markupOf(exercise, language);
    const defined = [...markup.matchAll(/data-glossary-term="closed">(.*?)</g)].map(([, text]) => text);
    const termsIn = (text: string) => new Set(text.match(TERM));
    const used = termsIn(markup.replace(/<.*?>/g, ' '));
    expect(defined, exercise.kind).not.toEqual([]);
    expect(termsIn(defined.join(' ')), exercise.kind).toEqual(used);
  }
});
