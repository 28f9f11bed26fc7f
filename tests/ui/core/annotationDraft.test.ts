/** An editor draft converts to an annotation that the run file format accepts, and back to a draft. */
import { expect, it } from 'vitest';
import { readRunFile, writeRunFile } from '../../../src/runs/index.ts';
import { freshScenario } from '../../../src/sim/index.ts';
import {
  type AnnotationDraft,
  annotationFromDraft,
  draftOf,
  isBilingual,
  withAnswer,
} from '../../../src/ui/core/run/annotationDraft.ts';
import { withAnnotation } from '../../../src/ui/regions/annotations/annotationHelpers.ts';
import type { Mark } from '../../../src/workers/index.ts';

const caption = (at: number, text: string): Mark => ({ type: 'caption', at, text });
const englishOnly = (en: string) => ({ en, zh: '' });

/** A draft with these answers, of which the first is correct. */
function questionDraft(text: string, ...answers: readonly string[]): AnnotationDraft {
  const empty = answers.reduce(withAnswer, { text: englishOnly(text), answers: [] });
  return {
    ...empty,
    answers: empty.answers.map((answer, i) => ({ ...answer, text: englishOnly(answers[i] ?? ''), isRight: i === 0 })),
  };
}

it('reports which part of a draft is missing', () => {
  expect(annotationFromDraft({ text: englishOnly('  '), answers: [] }, 1)).toBe('text');
  expect(annotationFromDraft(questionDraft('Who?', 'n1'), 1)).toBe('answers');
  expect(annotationFromDraft(questionDraft('Who?', 'n1', ' '), 1)).toBe('answers');
  expect(annotationFromDraft(questionDraft('Who?', '', 'n2', 'n3'), 1)).toBe('answers');
});

it('uses a text in one language for both', () => {
  expect(annotationFromDraft({ text: { en: ' one ', zh: '' }, answers: [] }, 7)).toEqual(caption(7, 'one'));
  expect(annotationFromDraft({ text: { en: 'one', zh: '一' }, answers: [] }, 7)).toMatchObject({ text: { en: 'one', zh: '一' } });
});

it('round-trips through a run file', () => {
  const mark = annotationFromDraft(questionDraft('Who?', 'n1', 'n2', ''), 4_000_000);
  if (typeof mark === 'string') throw new Error(mark);
  const scenario = { ...freshScenario(3, 1), boot: 'etcd' as const };
  const place = { at: 5_000_000, isPlaying: false };
  const run = {
    title: '',
    scenario,
    journal: [],
    end: 5_000_000,
    place,
    consoles: { tabs: [], front: 0 },
    marks: [mark],
    digests: [],
  };
  const read = readRunFile(writeRunFile(run));
  expect(read.ok && read.value.run.marks).toEqual([mark]);
  const draft = draftOf(mark, 'zh');
  expect(draft.text).toEqual({ en: '', zh: 'Who?' });
  expect(annotationFromDraft(draft, mark.at)).toEqual(mark);
  expect(isBilingual(draft)).toBe(false);
});

it('inserts an annotation after others at the same time, and keeps its position when edited', () => {
  const a = caption(1, 'a');
  const b = caption(2, 'b');
  const c = caption(3, 'c');
  expect(withAnnotation([a, b, c], caption(2, 'new')).map(({ text }) => text)).toEqual(['a', 'b', 'new', 'c']);
  expect(withAnnotation([a, b, c], caption(2, 'new'), b).map(({ text }) => text)).toEqual(['a', 'new', 'c']);
  expect(withAnnotation([a, b, c], { ...a, at: 3 }, a).map(({ text }) => text)).toEqual(['b', 'c', 'a']);
});
