/** Shapes of captions (`{"at": 4.2, "say": "…"}`) and questions. */

import type { SimTime } from '../../sim/index.ts';
import { MAX_ANSWERS, MAX_MARKS, MAX_TEXT_LENGTH } from '../model/limits.ts';
import { type FormatVersion, type Mark, type MarkText, type QuestionOption, TOPICS, type Topic } from '../model/savedRun.ts';
import { type ShownView, VIEW_NAMES } from '../model/shownView.ts';
import { CALL, MEMBER, MOMENT } from '../notation/sharedShapes.ts';
import { list, optional, record, required, withDefault } from '../validation/containers.ts';
import { flag, integer, text, word } from '../validation/scalars.ts';
import { errorAt, isObject, type Json, type Shape } from '../validation/shape.ts';

const MARK_TEXT = text(MAX_TEXT_LENGTH);
const BILINGUAL = record({ en: required(MARK_TEXT), zh: required(MARK_TEXT) });

export const LOCALIZED_TEXT: Shape<MarkText> = {
  check(json, context) {
    if (typeof json === 'string') return MARK_TEXT.check(json, context);
    return isObject(json) ? BILINGUAL.check(json, context) : errorAt(context, { code: 'kind', expected: 'saying' });
  },
  read: (json) => (typeof json === 'string' ? MARK_TEXT.read(json) : BILINGUAL.read(json)),
  write: (value) => (typeof value === 'string' ? MARK_TEXT.write(value) : BILINGUAL.write(value)),
  schema: { anyOf: [MARK_TEXT.schema, BILINGUAL.schema] },
};

const ANSWER = record<QuestionOption>(
  {
    text: required(LOCALIZED_TEXT),
    isRight: withDefault(flag, false),
    why: withDefault(LOCALIZED_TEXT, '', 'Why the answer is right or wrong'),
  },
  'ignored',
);
const ANSWER_LIST = list(ANSWER, { least: 2, most: MAX_ANSWERS });
export const ANSWERS: Shape<readonly QuestionOption[]> = {
  ...ANSWER_LIST,
  check: (json, context) =>
    ANSWER_LIST.check(json, context) ??
    (ANSWER_LIST.read(json).some(({ isRight }) => isRight) ? undefined : errorAt(context, { code: 'answer' })),
};

const NUMBER = integer(0, Number.MAX_SAFE_INTEGER);
const SHOWN_VIEW = record<ShownView>(
  {
    view: required(word(...VIEW_NAMES)),
    member: optional(MEMBER, 'The member whose state a panel shows'),
    line: optional(MARK_TEXT, 'The server log highlights its last line with this text'),
    entry: optional(record({ term: required(NUMBER), index: required(NUMBER) }), 'A log entry to select'),
    call: optional(CALL, 'A request to select'),
    message: optional(record({ id: required(NUMBER), sentAt: required(MOMENT) }), 'A message to select'),
  },
  'ignored',
);

interface MarkFields {
  readonly at: SimTime;
  readonly of?: Topic | undefined;
  readonly show?: ShownView | undefined;
}

function markShape(version: FormatVersion): Shape<Mark> {
  const topics = TOPICS.filter((topic) => version > 1 || topic !== 'store');
  const topic = optional(word(...topics), 'The member or part of the page to point at');
  const shown = { show: optional(SHOWN_VIEW, 'The view to open') };
  const added = (version === 1 ? {} : shown) as typeof shown; // an optional field may be missing
  const caption = record<MarkFields & { readonly say: MarkText }>(
    { at: required(MOMENT), say: required(LOCALIZED_TEXT, 'A caption'), of: topic, ...added },
    'ignored',
  );
  const question = record<MarkFields & { readonly ask: MarkText; readonly answers: readonly QuestionOption[] }>(
    {
      at: required(MOMENT),
      ask: required(LOCALIZED_TEXT, 'A question; playback pauses at it'),
      of: topic,
      ...added,
      answers: required(ANSWERS),
    },
    'ignored',
  );
  return {
    check: (json, context) => (isQuestion(json) ? question : caption).check(json, context),
    read(json) {
      if (isQuestion(json)) {
        const { at, ask, of, show, answers } = question.read(json);
        return { type: 'question', at, text: ask, ...(of && { of }), ...(show && { show }), answers };
      }
      const { at, say, of, show } = caption.read(json);
      return { type: 'caption', at, text: say, ...(of && { of }), ...(show && { show }) };
    },
    write(mark) {
      const { at, text, of, show } = mark;
      if (mark.type === 'caption') return caption.write({ at, say: text, of, show });
      return question.write({ at, ask: text, of, show, answers: mark.answers });
    },
    schema: { anyOf: [caption.schema, question.schema] },
  };
}

export function marksShape(version: FormatVersion): Shape<readonly Mark[]> {
  return list(markShape(version), { most: MAX_MARKS });
}

function isQuestion(json: Json): boolean {
  return isObject(json) && json.ask !== undefined;
}
