/** Converts between an annotation and the editor's draft, which holds every text in both languages (one may be hidden). */
import type { Language } from '../../../i18n/index.ts';
import type { Mark, MarkText } from '../../../workers/index.ts';

export type DraftText = Readonly<Record<Language, string>>;

export interface DraftAnswer {
  /** Unique in its draft. */
  readonly id: number;
  readonly text: DraftText;
  readonly isRight: boolean;
  readonly why: DraftText;
}

export interface AnnotationDraft {
  readonly text: DraftText;
  /** Empty for a caption. */
  readonly answers: readonly DraftAnswer[];
}

/** The part of a draft that fails validation. */
export type DraftError = 'text' | 'answers';

const EMPTY: DraftText = { en: '', zh: '' };

/** @param language the field that receives a text that exists in one language only */
export function draftOf(mark: Mark | 'new', language: Language): AnnotationDraft {
  if (mark === 'new') return { text: EMPTY, answers: [] };
  const toBilingual = (stored: MarkText): DraftText => {
    if (typeof stored !== 'string' && stored.en !== '' && stored.zh !== '') return stored;
    return { ...EMPTY, [language]: typeof stored === 'string' ? stored : stored.en || stored.zh };
  };
  const answers = mark.type === 'question' ? mark.answers : [];
  return {
    text: toBilingual(mark.text),
    answers: answers.map(({ text, isRight, why }, id) => ({ id, text: toBilingual(text), isRight, why: toBilingual(why) })),
  };
}

/** Whether any text of the draft is filled in for both languages. */
export function isBilingual({ text, answers }: AnnotationDraft): boolean {
  return [text, ...answers.flatMap((answer) => [answer.text, answer.why])].some(
    ({ en, zh }) => en.trim() !== '' && zh.trim() !== '',
  );
}

export function withAnswer({ text, answers }: AnnotationDraft): AnnotationDraft {
  const id = 1 + answers.reduce((last, answer) => Math.max(last, answer.id), -1);
  return { text, answers: [...answers, { id, text: EMPTY, isRight: false, why: EMPTY }] };
}

/** Validates the draft and builds the annotation. Blank answers are dropped. */
export function annotationFromDraft(draft: AnnotationDraft, at: number): Mark | DraftError {
  const text = toStoredText(draft.text);
  if (text === '') return 'text';
  if (draft.answers.length === 0) return { type: 'caption', at, text };
  const answers = draft.answers
    .map((answer) => ({ text: toStoredText(answer.text), isRight: answer.isRight, why: toStoredText(answer.why) }))
    .filter((answer) => answer.text !== '');
  const isValid = answers.length >= 2 && answers.some(({ isRight }) => isRight);
  return isValid ? { type: 'question', at, text, answers } : 'answers';
}

/** A text filled in for one language only becomes a plain string, which is shown in both. */
function toStoredText({ en, zh }: DraftText): MarkText {
  const english = en.trim();
  const chinese = zh.trim();
  if (english === '' || chinese === '' || english === chinese) return english || chinese;
  return { en: english, zh: chinese };
}
