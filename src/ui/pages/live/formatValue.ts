/** Formats a real cluster's keys and values for display: truncates long ones and quotes binary data. */
import { type Bytes, quoteGo, utf8Decode } from '../../../base/index.ts';
import { formatSize } from '../../core/format/formatSize.ts';

/** Longer values are truncated. `get` in the console prints the whole value. */
const MAX_VALUE_BYTES = 1_000;

/** Control characters and invalid UTF-8, which a browser would draw as empty boxes. */
const UNREADABLE = /[^\P{Cc}\t\n\r]|\ufffd/u;

/** Returns text unchanged and binary data Go-quoted, as `get --write-out=fields` does: `"\x00\xff"`. */
export function formatValue(value: Bytes): string {
  if (value.length <= MAX_VALUE_BYTES) return decodeOrQuote(value);
  // Drop a UTF-8 sequence that the cut may have split, or the text would be taken for binary data.
  const head = value.slice(0, MAX_VALUE_BYTES).replace(/[\xc0-\xff][\x80-\xbf]*$/, '');
  return `${decodeOrQuote(head)}… (${formatSize(value.length)})`;
}

function decodeOrQuote(bytes: Bytes): string {
  const text = utf8Decode(bytes);
  return UNREADABLE.test(text) ? quoteGo(bytes) : text;
}
