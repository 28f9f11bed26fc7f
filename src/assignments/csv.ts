/** Writes CSV that spreadsheets open as it is: RFC 4180 in UTF-8 with a BOM, and no cell that is taken for a formula. */
import { type Bytes, utf8Encode } from '../base/index.ts';
import { printable } from './printable.ts';

export type CsvCell = string | number;

export function writeCsv(rows: readonly (readonly CsvCell[])[]): Bytes {
  return utf8Encode(`\ufeff${rows.map((row) => `${row.map(fieldOf).join(',')}\r\n`).join('')}`);
}

/** A formula's first character, also at full width. Excel splits at `;` where the comma is the decimal sign. */
const FORMULA = /(?<=^|;)(?=[\s"]*[=+\-@＝＋－＠])/g;
/** Digits that a spreadsheet would change, as in a student number: it drops leading zeros and keeps 15 digits. */
const LOSSY_NUMBER = /^(?:0\d+|\d{16,})$/;

function fieldOf(cell: CsvCell): string {
  if (typeof cell === 'number') return String(cell);
  const text = printable(cell).replace(FORMULA, "'");
  return `"${LOSSY_NUMBER.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}
