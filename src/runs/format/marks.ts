/** Shapes of captions (`{"at": 4.2, "say": "…"}`) and questions. */

import type { SimTime } from '../../sim/index.ts';
import { type Answer, type Mark, type Saying, TOPICS, type Topic } from '../model/savedRun.ts';
import { MOST_ANSWERS, MOST_MARKS, MOST_TEXT } from '../model/limits.ts';
import { list, needed, perhaps, record, usually } from '../shape/containers.ts';
import { flawAt, inside, isObject, type Json, type Shape } from '../shape/shape.ts';
import { flag, text, word } from '../shape/values.ts';
import { MOMENT } from './units.ts';

const MARK_TEXT = text(MOST_TEXT);
const BILINGUAL = record({ en: needed(MARK_TEXT), zh: needed(MARK_TEXT) });

const SAYING: Shape<Saying> = {
  check(json, spot) {
    if (typeof json === 'string') return MARK_TEXT.check(json, spot);
    return isObject(json) ? BILINGUAL.check(json, spot) : flawAt(spot, { code: 'kind', expected: 'saying' });
  },
  read: (json) => (typeof json === 'string' ? MARK_TEXT.read(json) : BILINGUAL.read(json)),
  write: (saying) => (typeof saying === 'string' ? MARK_TEXT.write(saying) : BILINGUAL.write(saying)),
  schema: { anyOf: [MARK_TEXT.schema, BILINGUAL.schema] },
};

const ANSWER = record<Answer>(
  { text: needed(SAYING), isRight: usually(flag, false), why: usually(SAYING, '', 'Why the answer is right or wrong') },
  'ignored',
);
const OF = perhaps(word(...TOPICS), 'The member or part of the page to point at');

interface MarkFields {
  readonly at: SimTime;
  readonly of?: Topic | undefined;
}

const CAPTION = record<MarkFields & { readonly say: Saying }>(
  { at: needed(MOMENT), say: needed(SAYING, 'A caption'), of: OF },
  'ignored',
);
const QUESTION = record<MarkFields & { readonly ask: Saying; readonly answers: readonly Answer[] }>(
  {
    at: needed(MOMENT),
    ask: needed(SAYING, 'A question; playback pauses at it'),
    of: OF,
    answers: needed(list(ANSWER, { least: 2, most: MOST_ANSWERS })),
  },
  'ignored',
);

const MARK: Shape<Mark> = {
  check(json, spot) {
    if (!isQuestion(json)) return CAPTION.check(json, spot);
    const flaw = QUESTION.check(json, spot);
    if (flaw !== undefined) return flaw;
    const hasRight = QUESTION.read(json).answers.some(({ isRight }) => isRight);
    return hasRight ? undefined : flawAt(inside(spot, 'answers'), { code: 'answer' });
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

export const MARKS = list(MARK, { most: MOST_MARKS });

function isQuestion(json: Json): boolean {
  return isObject(json) && json.ask !== undefined;
}
