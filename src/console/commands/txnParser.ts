/** Parses the comparisons and operation lines of `txn`. etcd-io/etcd:etcdctl/ctlv3/command/txn_command.go */
import { type Bytes, fail, ok, type Result } from '../../base/index.ts';
import type { Compare, CompareResult } from '../../engine/server/api/index.ts';
import { goQuote, parseGoInt, readGoQuoted, toSafeInteger } from '../parse/goText.ts';

/** An invalid comparison. etcdctl prints `text` as an error, or as a panic message if `isPanic` is set. */
export interface CompareError {
  readonly text: Bytes;
  readonly isPanic: boolean;
}

/** One Unicode whitespace character in UTF-8, as Go defines them. */
const BLANK =
  '(?:[\\t\\n\\v\\f\\r ]|\\xc2[\\x85\\xa0]|\\xe1\\x9a\\x80|\\xe2\\x80[\\x80-\\x8a\\xa8\\xa9\\xaf]|\\xe2\\x81\\x9f|\\xe3\\x80\\x80)';
const BLANKS_AROUND = new RegExp(`^${BLANK}+|${BLANK}+$`, 'g');
const LEADING_BLANKS = new RegExp(`^${BLANK}+`);
const OPERATOR = new RegExp(`^\\)${BLANK}+((?:(?!${BLANK})[^])+)`);

const RESULTS: Readonly<Record<string, CompareResult>> = { '=': 'equal', '!=': 'notEqual', '>': 'greater', '<': 'less' };

/** Parses a comparison such as `mod("name") > "0"`. @param line a trimmed line */
export function parseCompare(line: Bytes): Result<Compare, CompareError> {
  const invalid = (text: Bytes): Result<Compare, CompareError> => fail({ text, isPanic: false });
  const panic = (text: Bytes): Result<Compare, CompareError> => fail({ text, isPanic: true });
  const open = line.indexOf('(');
  if (open < 0) return invalid(`malformed comparison: ${line}`);
  const target = line.slice(0, open);
  const { key, operator, value } = scanCompare(line.slice(open + 1));
  if (value === undefined) {
    const got = `${target}(${goQuote(key)}) ${operator} ${goQuote('')}`;
    return invalid(`malformed comparison: ${line}; got ${got}`);
  }
  const number = parseGoInt(value, 10);
  const result = Object.hasOwn(RESULTS, operator) ? RESULTS[operator] : undefined;
  const common = { key, rangeEnd: '', result: result ?? 'equal' };
  switch (target) {
    case 'ver':
    case 'version':
    case 'c':
    case 'create':
    case 'm':
    case 'mod': {
      if (!number.ok) return invalid(`invalid txn compare request: ${line}`);
      if (result === undefined) return panic('Unknown result op');
      const operand = toSafeInteger(number.value);
      if (target.startsWith('v')) return ok({ ...common, target: 'version', version: operand });
      if (target.startsWith('c')) return ok({ ...common, target: 'create', createRevision: operand });
      return ok({ ...common, target: 'mod', modRevision: operand });
    }
    case 'val':
    case 'value':
      return result === undefined ? panic('Unknown result op') : ok({ ...common, target: 'value', value });
    case 'lease':
      return panic(result === undefined ? 'Unknown result op' : 'bad value');
    default:
      return invalid(`malformed comparison: ${line} (unknown target ${target})`);
  }
}

/** Scans `"key") OPERATOR "value"` as fmt.Sscanf does. Fields after a mismatch are '', or undefined for the value. */
function scanCompare(text: Bytes): { readonly key: Bytes; readonly operator: Bytes; readonly value: Bytes | undefined } {
  const first = readGoQuoted(text.replace(LEADING_BLANKS, ''));
  if (first === undefined) return { key: '', operator: '', value: undefined };
  const key = first.value;
  const middle = OPERATOR.exec(first.rest);
  if (middle === null) return { key, operator: '', value: undefined };
  const operator = middle[1] ?? '';
  const rest = first.rest.slice(middle[0].length);
  const second = LEADING_BLANKS.test(rest) ? readGoQuoted(rest.replace(LEADING_BLANKS, '')) : undefined;
  return { key, operator, value: second?.value };
}

/**
 * Splits an operation or a line of `watch -i` into words: bare, single-quoted, or double-quoted with Go's escapes.
 *
 * @returns undefined on an invalid escape
 */
export function splitWords(line: Bytes): Bytes[] | undefined {
  const words: Bytes[] = [];
  for (const [word] of line.matchAll(/"(?:[^"\\]|\\[^\n])*"|'[^']*'|[^'"\t\n\f\r ][^\t\n\f\r ]*/g)) {
    if (word.startsWith("'")) words.push(word.slice(1, -1));
    else if (word.startsWith('"')) {
      const read = readGoQuoted(word);
      if (read === undefined) return undefined;
      words.push(read.value);
    } else words.push(word);
  }
  return words;
}

/** Trims Unicode whitespace, like Go's strings.TrimSpace. */
export function trimBlanks(line: Bytes): Bytes {
  return line.replace(BLANKS_AROUND, '');
}
