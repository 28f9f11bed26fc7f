/** Strips the decoration from a figure's text and splits it into rows, in which tabs stand for the separators of any table. */

import { withoutInlineMarkdown } from './inlineMarkdown.ts';
import { CURRENT_TERM, FINAL_ROLE, INDEX_LABEL } from './rowWords.ts';
import { normalize, overwrite, type Source, slice, sourceOf, split, trim } from './textSource.ts';

export interface TextRow {
  /** Counts from 1, with the rows that are decoration. */
  readonly number: number;
  /** `markdownRule` is the second line of a Markdown table, and `dashes` a rule that could also be an empty log. */
  readonly type: 'content' | 'blank' | 'rule' | 'markdownRule' | 'dashes';
  readonly source: Source;
  /** The width of the white space before a line's first row. */
  readonly indent: number;
  readonly isComment: boolean;
  /** Rows that slashes separate have the same line. */
  readonly line: number;
}

const TAB_WIDTH = 8;
const LINE_BREAK = /\r\n|[\n\r\u2028\u2029]/g;
/** A slash, or a semicolon between a log and a name. */
const ROW_SEPARATOR = /\/|;(?<=[^;\s] *;)(?= *(?!t\d+ *(?:;|$))[\p{L}(][^;]*[:= ])/giu;
const COMMENT = /^\s*(?:\/\/+|#+(?= \p{L}))/u;
const QUOTE = /^(?: *>)+ ?/;
const DASH = /^ *-(?= +\S)/;
const BULLET = /^\s*(?:[*•+]|\d[.)]|-(?= +(?:[\p{L}*]|\(_*\)\s*\S)))(?= )/u;
const FENCE = /^(?:```|~~~)\w*$/;
const RULE = /^(?=.*(?:[-=_*~─-╿]{3}|--[|+]|[|+]--))[-=_*~+|:─-╿\s]+$/;
const MARKDOWN_RULE = /^(?=.*\|)\|?(?: *:?-+:? *(?:\||$))+$/;
const QUOTED_CELLS = /^(?:(?:"[^",;]*"|[^",;]*)(?:[,;]|$))+$/;
const LIST_OF_LISTS = /^\s*\[(?:\s*(?:\[[^[\]()]*\]|null)\s*(?:,|\]\s*$))+(?<!,)$/;
/** More than one entry. */
const LIST = /(?<![\p{L}\d])t?\d+[\s,]+t?\d/iu;

export function splitRows(text: string): TextRow[] {
  const lines = split(withoutOuterList(sourceOf(text)), LINE_BREAK).map((line) => withoutPrefix(line, QUOTE));
  const bullet = isDashList(lines) ? DASH : BULLET;
  const secondOfTable = lines.findIndex(({ syntax }) => syntax.includes('|')) + 1;
  const isMultiline = lines.filter(({ syntax }) => syntax.trim() !== '').length > 1;
  const rows = lines.flatMap((typed, i): Omit<TextRow, 'number'>[] => {
    const line = withoutPrefix(typed, COMMENT);
    const common = { source: trim(line), indent: 0, isComment: line.text !== typed.text, line: i };
    const type = typeOf(line, i > 0 && i === secondOfTable);
    if (type !== 'content') return [{ ...common, type }];
    return split(withoutInlineMarkdown(line), ROW_SEPARATOR).map((part, position) => {
      const row = withTabs(withoutPrefix(withoutInlineMarkdown(part), bullet), isMultiline);
      const indent = position > 0 ? 0 : (/^\s*/.exec(row.syntax)?.[0].replaceAll('\t', ' '.repeat(TAB_WIDTH)).length ?? 0);
      return { ...common, type, source: withoutRole(row), indent };
    });
  });
  return rows.map((row, i) => ({ ...row, number: i + 1 }));
}

/** A dash before a term may be a missing entry. It is a bullet if there are several, and every row with terms has one. */
function isDashList(lines: readonly Source[]): boolean {
  const rows = lines.flatMap((line) => split(withoutInlineMarkdown(line), ROW_SEPARATOR)).map(({ syntax }) => syntax.trim());
  const hasTerms = (row: string) => /\d[^:]*$/.test(row) && !CURRENT_TERM.test(row) && !INDEX_LABEL.test(row);
  return rows.filter((row) => DASH.test(row)).length > 1 && rows.filter(hasTerms).every((row) => DASH.test(row));
}

function typeOf(line: Source, isSecondOfTable: boolean): TextRow['type'] {
  // A spreadsheet's empty row consists of tabs, and must not vanish like a blank line.
  if (/^[^\S\t]*$/.test(line.syntax)) return 'blank';
  // The syntax would not do: it has `_` for escaped characters.
  const typed = normalize(line.text).trim();
  if (isSecondOfTable && MARKDOWN_RULE.test(typed)) return 'markdownRule';
  if (/^-{3,}$/.test(typed)) return 'dashes';
  return FENCE.test(typed) || RULE.test(typed) ? 'rule' : 'content';
}

function withoutPrefix(source: Source, prefix: RegExp): Source {
  return slice(source, prefix.exec(source.syntax)?.[0].length ?? 0);
}

/** Turns a list of lists, such as `[[1, 1], [1], null]` of our JSON, into rows with slashes between them. */
function withoutOuterList(source: Source): Source {
  if (!LIST_OF_LISTS.test(source.syntax)) return source;
  const items = overwrite(overwrite(slice(trim(source), 1, -1), /\s/g), /,(?<=(?:\]|null) *,)/g, '/');
  return { text: items.text.replaceAll('null', '?   '), syntax: items.syntax.replaceAll('null', '?   ') };
}

/** Pipes and semicolons separate cells only if nothing else does: `1 1; 1 2` may be two logs, and so may a lone `1;2`. */
function withTabs(typed: Source, isMultiline: boolean): Source {
  const row = QUOTED_CELLS.test(typed.syntax) && !LIST.test(typed.syntax.replaceAll(',', ';')) ? overwrite(typed, /"/g) : typed;
  const cells = split(row, /[|;]/g).filter(({ syntax }) => syntax.trim() !== '');
  if (cells.length > 1 && /^[\d\s]*;[\d\s;]*$/.test(row.syntax) && !isMultiline) return row;
  const lists = cells.filter(({ syntax }) => LIST.test(syntax));
  const isOneLog = cells.length === 1 || (cells.length === 2 && lists[0] === cells[1] && !/^[\d\s]*$/.test(cells[0]?.syntax ?? ''));
  if (lists.length > 0 && !isOneLog) return row;
  return overwrite(withoutPrefix(row, /^\s*\| ?/), /[|;]/g, '\t');
}

/** Keeps a tab at the end, which shows that a lone name is a row of a table. */
function withoutRole(row: Source): Source {
  const trimmed = trim(row);
  const role = FINAL_ROLE.exec(normalize(trimmed.text));
  // After a word, as in `old leader`, it is part of a name.
  if (role !== null && /[^\p{L}\s]\s+$/u.test(trimmed.syntax.slice(0, role.index))) return trim(slice(trimmed, 0, role.index));
  return slice(row, row.syntax.length - row.syntax.trimStart().length, row.syntax.replace(/[^\S\t]+$/, '').length);
}
