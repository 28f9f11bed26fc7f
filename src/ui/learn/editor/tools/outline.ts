/** Derives a line's indentation and completions from the lists and mappings that are open above it. It tolerates errors. Pure. */
import { type Vocabulary, vocabularyOf } from '../../../../compiler/index.ts';

/** A list or a mapping that the next line may continue. */
interface Block {
  /** The key whose value it is. */
  readonly owner: string;
  readonly vocabulary: Vocabulary | undefined;
  readonly isList: boolean;
  /** Of its dashes or keys. */
  readonly column: number;
  readonly keys: string[];
  /** Set while it is empty: its first line may stand at any column from this one. */
  readonly minColumn?: number | undefined;
}

interface Outline {
  /** The innermost first. */
  readonly blocks: readonly Block[];
  /** After `|` or `>`: the column of the key, beyond which lines are text. */
  readonly textAfter: number | undefined;
}

export interface WordOption {
  readonly label: string;
  readonly apply: string;
}

const INDENT = 2;
const LINE = /^( *)(-(?: +|$))?(?:(\w+):(?: +|$))?(.*)$/s;

function parseLine(line: string) {
  const [, indent = '', dash = '', key, value = ''] = LINE.exec(line) ?? [];
  return { column: indent.length, dash, key, value };
}

function outlineOf(lines: readonly string[]): Outline {
  const lesson: Block = { owner: '', vocabulary: vocabularyOf(''), isList: false, column: 0, keys: [] };
  let blocks = [lesson];
  /** The value of the last key, if it has no line yet. */
  let empty: Block | undefined;
  let textAfter: number | undefined;
  for (const line of lines) {
    const { column, dash, key, value } = parseLine(line);
    if ((dash === '' && key === undefined) || column > (textAfter ?? Infinity)) continue;
    const isList = dash !== '';
    blocks = blocks.filter((block) => block.column < column || (block.column === column && (isList || !block.isList)));
    // A dash may stand in the column of its key.
    if (empty !== undefined && column + Number(isList) > empty.column - INDENT)
      blocks.unshift({ ...empty, isList, column, minColumn: undefined });
    const [parent = lesson] = blocks;
    const keyColumn = column + dash.length;
    textAfter = /^[|>][\d+-]*\s*(#|$)/.test(value) ? (key === undefined ? column : keyColumn) : undefined;
    empty = key !== undefined && /^(#|$)/.test(value) ? emptyBlock(key, parent.owner, keyColumn) : undefined;
    if (key === undefined) continue;
    if (isList) blocks.unshift({ ...parent, isList: false, column: keyColumn, keys: [key] });
    else parent.keys.push(key);
  }
  return { blocks: empty === undefined ? blocks : [empty, ...blocks], textAfter };
}

function emptyBlock(owner: string, parentKey: string, keyColumn: number): Block {
  const vocabulary = vocabularyOf(owner, parentKey);
  const isList = vocabulary?.isList === true;
  return { owner, vocabulary, isList, keys: [], column: keyColumn + INDENT, minColumn: keyColumn + (isList ? 0 : 1) };
}

/** The keys that a mapping lacks, or that may start an item of a list. */
function freeKeys({ vocabulary, keys }: Block): readonly string[] {
  return vocabulary?.keys?.(keys).filter((key) => !keys.includes(key)) ?? [];
}

/**
 * The column of the line that Enter starts.
 * @param above ends with the text before the cursor
 * @param rest the text after it
 */
export function columnAfterEnter(above: readonly string[], rest: string): number {
  const last = above.at(-1) ?? '';
  const { column, dash, key } = parseLine(last);
  const { blocks, textAfter } = outlineOf(above);
  if (dash === '' && key === undefined && (rest !== '' || textAfter !== undefined || /^\s*(#|$)/.test(last))) return column;
  if (textAfter !== undefined) return Math.max(column, textAfter + INDENT);
  // The rest of a value continues deeper than its key.
  if (rest !== '') return column + (key === undefined ? 0 : dash.length) + INDENT;
  return blocks.find((block) => block.isList || block.vocabulary === undefined || freeKeys(block).length > 0)?.column ?? 0;
}

/** The column at which the dash or the key that starts `line` is valid: its own, or the next to the left, or else to the right. */
export function columnOf(above: readonly string[], line: string): number {
  const { column, dash, key } = parseLine(line);
  const { blocks, textAfter } = outlineOf(above);
  if (column > (textAfter ?? Infinity) && (dash === '' || key === undefined)) return column;
  const fitting = blocks.filter((block) => block.isList === (dash !== '') && (key === undefined || freeKeys(block).includes(key)));
  const block = fitting.find((each) => (each.minColumn ?? each.column) <= column) ?? fitting.at(-1);
  return block === undefined || column >= (block.minColumn ?? Infinity) ? column : block.column;
}

/** The word before the cursor, and its completions. @param line the text before the cursor */
export function suggestionsAt(above: readonly string[], line: string): { typed: string; options: readonly WordOption[] } {
  const { column, dash, key, value } = parseLine(line);
  const [, opening, typed = ''] = /^(?:([[{])(?:[^\]}]*,)? *)?[+-]?([\w$-]*)$/.exec(value) ?? [undefined, undefined, value];
  const { blocks, textAfter } = outlineOf(above);
  const asKeys = (keys: readonly string[] = [], prefix = '') => keys.map((label) => ({ label, apply: `${prefix}${label}: ` }));
  const asWords = (words: readonly string[] = []) => words.map((label) => ({ label, apply: label }));

  function candidates(): readonly WordOption[] {
    if (column > (textAfter ?? Infinity)) return [];
    const list = blocks.find((block) => block.isList && (block.minColumn ?? block.column) <= column);
    const vocabulary = key === undefined ? (dash === '' ? undefined : list?.vocabulary) : vocabularyOf(key);
    if (opening === '{') return asKeys(vocabulary?.keys?.([]).filter((each) => !value.includes(`${each}:`)));
    if (key !== undefined || opening !== undefined) return asWords(vocabulary?.words);
    if (dash !== '')
      return [...asWords(vocabulary?.words), ...blocks.flatMap((block) => (block.isList ? asKeys(freeKeys(block)) : []))];
    return blocks.flatMap((block) => asKeys(freeKeys(block), block.isList ? '- ' : ''));
  }

  const matching = candidates().filter(({ label }) => label.toLowerCase().startsWith(typed.toLowerCase()));
  // After a whole word, Enter must start a new line.
  const options = matching.some(({ apply }) => apply === typed) ? [] : matching;
  return { typed, options: options.filter(({ label }, at) => options.findIndex((each) => each.label === label) === at) };
}
