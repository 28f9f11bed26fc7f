/** Shapes of saved console lines: `{"at": 4.2, "out": "OK"}`. */

import { MAX_CONSOLE_LINES } from '../model/limits.ts';
import type { ConsoleLine, ErrorLine, HintLine, PrintedLine, ReadLine, TypedLine } from '../model/savedRun.ts';
import { CALL, MEMBER, MOMENT, TEXT } from '../notation/sharedShapes.ts';
import { list, optional, record, required, withDefault } from '../validation/containers.ts';
import { integer, word } from '../validation/scalars.ts';
import { errorAt, isObject, type Shape } from '../validation/shape.ts';

/** Maximum number of calls saved for one command. */
export const MAX_CALLS = 1_000;

const at = required(MOMENT);

/** The shape of each kind of line, by its key. */
const LINES = {
  typed: record<TypedLine>(
    {
      at,
      typed: required(TEXT, 'A command, as it was typed'),
      member: optional(MEMBER, 'The member that it was sent to; default: the tab’s member'),
      until: optional(MOMENT, 'When it ended'),
      exit: withDefault(integer(0, 255), 0, 'Exit code'),
      signal: optional(word('SIGINT', 'SIGKILL'), 'The signal that ended it'),
      calls: withDefault(list(CALL, { most: MAX_CALLS }), [], 'Its calls, by their numbers in the journal'),
    },
    'ignored',
  ),
  read: record<ReadLine>({ at, read: required(TEXT, 'Input read by the command') }, 'ignored'),
  out: record<PrintedLine>(
    {
      at,
      out: required(TEXT, 'Printed'),
      revision: optional(integer(0, Number.MAX_SAFE_INTEGER), 'Store revision of the change that it reports'),
    },
    'ignored',
  ),
  err: record<ErrorLine>({ at, err: required(TEXT, 'Printed on standard error') }, 'ignored'),
  hint: record<HintLine>({ at, hint: required(TEXT, 'A hint from the page') }, 'ignored'),
} as const;

type Word = keyof typeof LINES;
const WORDS = Object.keys(LINES) as Word[]; // the keys of a constant

const LINE: Shape<ConsoleLine> = {
  check(json, context) {
    if (!isObject(json)) return errorAt(context, { code: 'kind', expected: 'object' });
    const [found, another] = WORDS.filter((each) => json[each] !== undefined);
    if (found === undefined || another !== undefined) return errorAt(context, { code: 'act', words: WORDS });
    return LINES[found].check(json, context);
  },
  read: (json) => shapeOf(json as object).read(json), // as checked
  write: (line) => shapeOf(line).write(line),
  schema: { type: 'object', oneOf: WORDS.map((each) => LINES[each].schema) },
};

/** Works on a parsed line and on its JSON. */
function shapeOf(line: object): Shape<ConsoleLine> {
  return LINES[WORDS.find((each) => each in line) ?? 'out'] as Shape<ConsoleLine>; // the key selects the shape
}

export const CONSOLE_LINES = list(LINE, { most: MAX_CONSOLE_LINES });
