/** Shapes of captions (`{"at": 4.2, "say": "…"}`) and questions. */

import type { SimTime } from '../../sim/index.ts';
import { MAX_ANSWERS, MAX_MARKS, MAX_TEXT_LENGTH } from '../model/limits.ts';
import { type Answer, type Mark, type MarkText, TOPICS, type Topic } from '../model/savedRun.ts';
import { MOMENT } from '../notation/sharedShapes.ts';
import { list, optional, record, required, withDefault } from '../validation/containers.ts';
import { flag, text, word } from '../validation/scalars.ts';
import { errorAt, inside, isObject, type Json, type Shape } from '../validation/shape.ts';

const MARK_TEXT = text(MAX_TEXT_LENGTH);
const BILINGUAL = record({ en: required(MARK_TEXT), zh: required(MARK_TEXT) });

export const SAYING: Shape<MarkText> = {
  check(json, spot) {
    if (typeof json === 'string') return MARK_TEXT.check(json, spot);
    return isObject(json) ? BILINGUAL.check(json, spot) : errorAt(spot, { code: 'kind', expected: 'saying' });
  },
  read: (json) => (typeof json === 'string' ? MARK_TEXT.read(json) : BILINGUAL.read(json)),
  write: (saying) => (typeof saying === 'string' ? MARK_TEXT.write(saying) : BILINGUAL.write(saying)),
  schema: { anyOf: [MARK_TEXT.schema, BILINGUAL.schema] },
};

const ANSWER = record<Answer>(
  { text: required(SAYING), isRight: withDefault(flag, false), why: withDefault(SAYING, '', 'Why the answer is right or wrong') },
  'ignored',
);
const OF = optional(word(...TOPICS), 'The member or part of the page to point at');

interface MarkFields {
  readonly at: SimTime;
  readonly of?: Topic | undefined;
}

const CAPTION = record<MarkFields & { readonly say: MarkText }>(
  { at: required(MOMENT), say: required(SAYING, 'A caption'), of: OF },
  'ignored',
);
const QUESTION = record<MarkFields & { readonly ask: MarkText; readonly answers: readonly Answer[] }>(
  {
    at: required(MOMENT),
    ask: required(SAYING, 'A question; playback pauses at it'),
    of: OF,
    answers: required(list(ANSWER, { least: 2, most: MAX_ANSWERS })),
  },
  'ignored',
);

const MARK: Shape<Mark> = {
  check(json, spot) {
    if (!isQuestion(json)) return CAPTION.check(json, spot);
    const flaw = QUESTION.check(json, spot);
    if (flaw !== undefined) return flaw;
    const hasRight = QUESTION.read(json).answers.some(({ isRight }) => isRight);
    return hasRight ? undefined : errorAt(inside(spot, 'answers'), { code: 'answer' });
  },
  read(json) {
    if (isQuestion(json)) {
      const { at, ask, of, answers } = QUESTION.read(json);
      return { type: 'question', at, text: ask, ...(of === undefined ? {} : { of }), answers };
    }
    const { at, say, of } = CAPTION.read(json);
    return { type: 'caption', at, text: say, ...(of === undefined ? {} : { of }) };
  },
  write(mark) {
    const { at, text, of } = mark;
    if (mark.type === 'caption') return CAPTION.write({ at, say: text, of });
    return QUESTION.write({ at, ask: text, of, answers: mark.answers });
  },
  schema: { anyOf: [CAPTION.schema, QUESTION.schema] },
};

export const MARKS = list(MARK, { most: MAX_MARKS });

function isQuestion(json: Json): boolean {
  return isObject(json) && json.ask !== undefined;
}
