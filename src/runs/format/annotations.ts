/** Shapes of captions (`{"at": 4.2, "say": "…"}`) and questions. */

import { MAX_ANSWERS, MAX_MARKS, MAX_TEXT_LENGTH } from '../model/limits.ts';
import { needsRun4, PICTURE_PARTS, type PicturePart } from '../model/pictureParts.ts';
import {
  type ButtonStop,
  type Caption,
  type FormatVersion,
  type Mark,
  type MarkText,
  type Question,
  type QuestionOption,
  TOPICS,
} from '../model/savedRun.ts';
import { type ShownView, VIEW_NAMES } from '../model/shownView.ts';
import { stopsOf } from '../model/stops.ts';
import { CALL, MEMBER, MOMENT } from '../notation/sharedShapes.ts';
import { fieldsIf, list, optional, record, required, withDefault } from '../validation/containers.ts';
import { flag, integer, text, word } from '../validation/scalars.ts';
import { childContextOf, errorAt, isObject, type Json, type Shape } from '../validation/shape.ts';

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

/** One of the topics or views that this version knows. */
export function subjectName<Name extends string>(names: readonly Name[], version: FormatVersion): Shape<Name> {
  return word(...names.filter((name) => version >= 3 || name !== 'store'));
}

function shownViewShape(version: FormatVersion): Shape<ShownView> {
  return record<ShownView>(
    {
      view: required(subjectName(VIEW_NAMES, version)),
      member: optional(MEMBER, 'The member whose state a panel shows'),
      line: optional(MARK_TEXT, 'The server log highlights its last line with this text'),
      entry: optional(record({ term: required(NUMBER), index: required(NUMBER) }), 'A log entry to select'),
      call: optional(CALL, 'A request to select'),
      message: optional(record({ id: required(NUMBER), sentAt: required(MOMENT) }), 'A message to select'),
    },
    'ignored',
  );
}

export function partsShape(version: FormatVersion): Shape<readonly PicturePart[]> {
  const parts = PICTURE_PARTS.filter((part) => version >= 4 || !needsRun4(part));
  return list(word(...parts), { most: parts.length });
}

function markShape(version: FormatVersion): Shape<Mark> {
  const at = required(MOMENT);
  const picture = {
    of: optional(subjectName(TOPICS, version), 'The member or part of the page to point at'),
    ...fieldsIf(version >= 2, { show: optional(shownViewShape(version), 'The view to open') }),
    ...fieldsIf(version >= 3, { draw: optional(partsShape(version), 'The parts of the picture that are drawn') }),
  };
  const button = fieldsIf(version >= 3, { button: optional(LOCALIZED_TEXT, 'The label of the button that plays the next action') });
  const id = fieldsIf(version >= 3, { id: optional(MARK_TEXT, 'Identifies the step when its lesson is edited') });
  const caption = record<Omit<Caption, 'type' | 'text'> & { readonly say: MarkText }>(
    { at, say: required(LOCALIZED_TEXT, 'A caption'), ...id, ...picture, ...button },
    'ignored',
  );
  const question = record<Omit<Question, 'type' | 'text'> & { readonly ask: MarkText }>(
    {
      at,
      ask: required(LOCALIZED_TEXT, 'A question; playback pauses at it'),
      ...id,
      ...picture,
      answers: required(ANSWERS),
      ...fieldsIf(version >= 3, {
        reveal: optional(record<ButtonStop>({ at, ...picture, ...button }, 'ignored'), 'The stop that explains the answers'),
      }),
    },
    'ignored',
  );
  return {
    check: (json, context) => (isQuestion(json) ? question : caption).check(json, context),
    read(json) {
      if (isQuestion(json)) {
        const { ask, ...rest } = question.read(json);
        return { type: 'question', text: ask, ...rest };
      }
      const { say, ...rest } = caption.read(json);
      return { type: 'caption', text: say, ...rest };
    },
    write: (mark) =>
      mark.type === 'caption' ? caption.write({ ...mark, say: mark.text }) : question.write({ ...mark, ask: mark.text }),
    schema: { anyOf: [caption.schema, question.schema] },
  };
}

export function marksShape(version: FormatVersion): Shape<readonly Mark[]> {
  const marks = list(markShape(version), { most: MAX_MARKS });
  return {
    ...marks,
    check(json, context) {
      const error = marks.check(json, context);
      if (error !== undefined) return error;
      const early = marks.read(json).findIndex((mark) => mark.type === 'question' && (mark.reveal ?? mark).at < mark.at);
      return early < 0 ? undefined : errorAt([early, 'reveal', 'at'].reduce(childContextOf, context), { code: 'order' });
    },
  };
}

/** The oldest version that can express the marks. */
export function marksVersionOf(marks: readonly Mark[]): FormatVersion {
  if (stopsOf(marks).some(({ draw }) => draw?.some(needsRun4))) return 4;
  const needsVersion3 = (mark: Mark) =>
    [mark.of, mark.show?.view].includes('store') ||
    (mark.id ?? mark.draw ?? (mark.type === 'caption' ? mark.button : mark.reveal)) !== undefined;
  if (marks.some(needsVersion3)) return 3;
  return marks.some(({ show }) => show !== undefined) ? 2 : 1;
}

function isQuestion(json: Json): boolean {
  return isObject(json) && json.ask !== undefined;
}
