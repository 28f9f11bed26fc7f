/** Recognizes a file by its content, because course systems and mail programs rename files. */
import { type Bytes, bytesOfOctets, decodeForSearch } from '../../base/index.ts';
import { JSON_START } from '../documents.ts';

/** `archive`: other than ZIP. `opaque`: a PDF, an Outlook message or an old Office document, where only some links can be found. */
export type Format = 'zip' | 'archive' | 'opaque' | 'json' | 'mailbox' | 'mail' | 'text';

const HEAD_SIZE = 65_536;
/** RAR, 7z, gzip, xz, bzip2, tar. */
const OTHER_ARCHIVE = ['Rar!\x1a', '7z\xbc\xaf', '\x1f\x8b', '\xfd7zXZ', 'BZh9'];
const TAR_OFFSET = 257;
/** Blank lines, and the byte count with which Apple Mail begins a message. */
const PREAMBLE = /^(?:\xef\xbb\xbf)?\s*(?:\d+ *\r?\n)?/;
const HEADER = /^[\w-]+:(?!\/\/)/;
const MAIL_HEADER = /^(?:from|received|message-id|mime-version|content-type|content-transfer-encoding):/im;
/** The line before each mail of an mbox file, such as `From ann@example.org Mon Jan  5 10:00:00 2026`. */
const MAILBOX_LINE = /^From [^\n]{0,500}\n(?=[\w-]+:(?!\/\/))/m;
/** Consecutive header lines. The bounds keep the regular expression's stack small. */
const HEADER_BLOCK = /(?<![^\n])(?:[\w-]{1,80}:(?!\/\/)[^\n]*\n(?:[ \t][^\n]*\n){0,200}){1,500}/g;

export function formatOf(data: Uint8Array): Format {
  const start = data.subarray(0, HEAD_SIZE);
  const head = bytesOfOctets(start);
  if (['PK\x03\x04', 'PK\x05\x06', 'PK\x07\x08'].some((magic) => head.startsWith(magic))) return 'zip';
  if (OTHER_ARCHIVE.some((magic) => head.startsWith(magic)) || head.startsWith('ustar', TAR_OFFSET)) return 'archive';
  if (head.startsWith('%PDF') || head.startsWith('\xd0\xcf\x11\xe0')) return 'opaque';
  const decoded = decodeForSearch(start);
  if (JSON_START.test(decoded)) return 'json';
  const text = normalizeMail(decoded);
  if (text.search(MAILBOX_LINE) === 0) return 'mailbox';
  const [headers = ''] = text.split(/\n\r?\n/, 1);
  return HEADER.test(headers) && MAIL_HEADER.test(headers) ? 'mail' : 'text';
}

/** Removes the preamble. A lone CR counts as a line ending only in a mail that has no LF. */
export function normalizeMail(mail: Bytes): Bytes {
  return (mail.includes('\n') ? mail : mail.replaceAll('\r', '\n')).replace(PREAMBLE, '');
}

/**
 * Splits at the separators of an mbox file, and between mails that were concatenated without any.
 *
 * @param maxMails the number of mails after which the rest is dropped
 */
export function splitMails(file: Bytes, maxMails: number): readonly Bytes[] {
  const mails: Bytes[] = [];
  for (let rest of file.search(MAILBOX_LINE) === 0 ? file.split(MAILBOX_LINE, maxMails + 1).slice(1) : [file])
    while (rest !== '' && mails.length < maxMails) {
      const length = lengthOfMail(rest);
      mails.push(rest.slice(0, length));
      rest = rest.slice(length);
    }
  return mails;
}

/** The first mail ends where the headers of a MIME message begin outside its own parts. */
function lengthOfMail(text: Bytes): number {
  const bodyStart = text.search(/\n\r?\n/);
  const headers = text.slice(0, bodyStart);
  if (bodyStart < 0 || /^content-type:\s*message\//im.test(headers)) return text.length;
  const [, quoted, bare] = /;\s*boundary=(?:"([^"\n]{1,200})"|([^\s;]{1,200}))/i.exec(headers) ?? [];
  const boundary = quoted ?? bare;
  const closing = boundary === undefined ? '' : `\n--${boundary}--`;
  const closingAt = text.indexOf(closing, bodyStart);
  if (closingAt < 0) return text.length;
  const end = closingAt + closing.length;
  for (const { 0: block, index } of text.slice(end).matchAll(HEADER_BLOCK))
    if (/^from:/im.test(block) && /^(?:mime-version|content-type|content-transfer-encoding):/im.test(block)) return end + index;
  return text.length;
}

export function hasMarkup(text: string): boolean {
  return /<\/?(?:html|body|a|p|div|span|w?br|td|pre)[\s/>]|&#x?[\da-f]+;|&(?:gt|shy|equals|num);/i.test(text);
}
