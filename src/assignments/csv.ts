/** Writes CSV that spreadsheets open as it is: RFC 4180 in UTF-8 with a BOM, and no cell that is taken for a formula. */
import { type Bytes, utf8Encode } from '../base/index.ts';
import { printable } from './printable.ts';

export type CsvCell = string | number;

export function writeCsv(rows: readonly (readonly CsvCell[])[]): Bytes {
  return utf8Encode(`\ufeff${rows.map((row) => `${row.map(fieldOf).join(',')}\r\n`).join('')}`);
}

/** A formula's first character, also at full width. Excel splits at `;` where the comma is the decimal sign. */
const FORMULA = /(?<=^|;)(?=[\s"]*[=+\-@＝＋－＠])/g;
/**
 * A student number that a spreadsheet would change: it drops leading zeros, shows 12 digits with an exponent, and reads 21E034 as
 * one.
 */
const LOSSY_NUMBER = /^\s*(?:0\d+|\d{12,}|\d+e\d+)\s*$/i;

function fieldOf(cell: CsvCell): string {
  if (typeof cell === 'number') return String(cell);
  const text = printable(cell).replace(FORMULA, "'");
  return `"${LOSSY_NUMBER.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}
