/** Fills the txn form from a sketch (`src/console/parse/txnSketch.ts`), and lists the parts that its fields cannot hold. */
import { type Bytes, utf8Decode, utf8Encode } from '../../base/index.ts';
import { suggestCompare } from '../commands/txnHints.ts';
import { parseCompare, splitWords } from '../commands/txnParser.ts';
import { maskQuoted } from '../parse/detectExpansions.ts';
import { withAsciiSyntax } from '../parse/lookalikeCharacters.ts';
import { ELLIPSIS, SENDER, TXN_COMMAND } from '../parse/txnSketch.ts';
import { operandOf } from '../print/etcdctlCommand.ts';
import { BLANK_COMPARE, BLANK_OPERATION, type CompareDraft, OPERATION_KINDS, type OperationDraft, type TxnDraft } from './draft.ts';

export interface SketchContent {
  readonly draft: TxnDraft;
  /** Shortened or binary text, other flags, and compares that etcdctl does not have. */
  readonly omitted: readonly string[];
}

const START = new RegExp(String.raw`^(?:${SENDER})?(?:${TXN_COMMAND}\s*${ELLIPSIS}?)?`, 'iu');
/** The clauses, in a text whose quotes are masked. The page draws values unquoted, so an operation lasts until the next one. */
const CLAUSE = new RegExp(
  [
    String.raw`(?<keyword>(?:if|and|then|else)\b|&&)`,
    String.raw`(?<operation>(?:put|get|del) .*?)(?=[,;]\s*(?:put|get|del) |[,;\s]+else\s+(?:put|get|del) |$)`,
    String.raw`(?<compare>[\w-]+ *\(.*?\) *[=!<>]+ *[^\s,;]*)`,
    String.raw`[^\s,;]+`,
  ].join('|'),
  'gim',
);

/** Undefined for a bare `txn…`. */
export function readSketch(sketch: string): SketchContent | undefined {
  const text = withAsciiSyntax(sketch).trim().replace(START, '$1').trim();
  if (text === '') return undefined;
  const compare: CompareDraft[] = [];
  const success: OperationDraft[] = [];
  const failure: OperationDraft[] = [];
  const omitted: string[] = [];
  let branch = success;
  for (const { 0: masked, index, groups = {} } of maskQuoted(text).matchAll(CLAUSE)) {
    const clause = text.slice(index, index + masked.length);
    if (groups.keyword !== undefined) branch = /else/i.test(clause) ? failure : branch;
    else if (groups.operation !== undefined) branch.push(readOperation(clause, omitted));
    else if (groups.compare !== undefined) compare.push(readCompare(clause, omitted));
    // Client history draws `txn KEY`.
    else if (clause === text && !text.startsWith('--'))
      compare.push({ ...BLANK_COMPARE, key: fieldText(utf8Encode(clause), omitted) });
    else omitted.push(clause);
  }
  return { draft: { compare, success, failure }, omitted };
}

function readCompare(clause: string, omitted: string[]): CompareDraft {
  const parsed = parseCompare(utf8Encode(suggestCompare(clause) ?? ''));
  if (!parsed.ok || parsed.value.target === 'lease') {
    omitted.push(clause);
    return BLANK_COMPARE;
  }
  const { target, key, result } = parsed.value;
  return { target, key: fieldText(key, omitted), result, operand: fieldText(operandOf(parsed.value), omitted) };
}

function readOperation(clause: string, omitted: string[]): OperationDraft {
  const name = clause.slice(0, 3).toLowerCase();
  const flagsAt = maskQuoted(clause).search(/ --[a-z]|$/);
  const [, keyWord = '', rest = ''] = /^\s*("(?:[^"\\]|\\.)*"|'[^']*'|\S*)\s*(.*)/.exec(clause.slice(3, flagsAt).trimEnd()) ?? [];
  const textOf = (word: string) => {
    const words = splitWords(utf8Encode(word));
    return fieldText((words?.length === 1 ? words[0] : undefined) ?? utf8Encode(word), omitted);
  };
  const kindOf = (wanted: string) => OPERATION_KINDS.find((kind) => kind === wanted);
  let row = { ...BLANK_OPERATION, kind: kindOf(name) ?? 'put', key: textOf(keyWord) };
  if (name === 'put') row.value = textOf(rest);
  else if (rest !== '') omitted.push(rest);
  for (const [word, flag, argument = ''] of clause.slice(flagsAt).matchAll(/([^\s=]+)(?:=(\S*))?/g)) {
    const kind = kindOf(`${row.kind} ${flag}`);
    if (kind === undefined) omitted.push(word);
    else row = { ...row, kind, [name === 'put' ? 'lease' : 'revision']: textOf(argument) };
  }
  return row;
}

function fieldText(bytes: Bytes, omitted: string[]): string {
  const text = utf8Decode(bytes);
  if (fitsField(text) && !text.includes('…')) return text;
  omitted.push(text);
  return '';
}

/** False for several lines, and for text that was decoded from bytes other than UTF-8. */
export function fitsField(text: string): boolean {
  return !/[\n\r\ufffd]/.test(text);
}
