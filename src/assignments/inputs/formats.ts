/** Recognizes a file by its content, because course systems and mail programs rename files. */
import { type Bytes, bytesOfOctets } from '../../base/index.ts';
import { JSON_START } from '../documents.ts';
import { decodeText } from './decodeText.ts';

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

export function formatOf(data: Uint8Array): Format {
  const start = data.subarray(0, HEAD_SIZE);
  const head = bytesOfOctets(start);
  if (['PK\x03\x04', 'PK\x05\x06', 'PK\x07\x08'].some((magic) => head.startsWith(magic))) return 'zip';
  if (OTHER_ARCHIVE.some((magic) => head.startsWith(magic)) || head.startsWith('ustar', TAR_OFFSET)) return 'archive';
  if (head.startsWith('%PDF') || head.startsWith('\xd0\xcf\x11\xe0')) return 'opaque';
  if (JSON_START.test(head)) return 'json';
  const text = normalizeMail(decodeText(start));
  if (text.search(MAILBOX_LINE) === 0) return 'mailbox';
  const [headers = ''] = text.split(/\n\r?\n/, 1);
  return HEADER.test(headers) && MAIL_HEADER.test(headers) ? 'mail' : 'text';
}

/** Removes the preamble. A lone CR counts as a line ending only in a mail that has no LF. */
export function normalizeMail(mail: Bytes): Bytes {
  return (mail.includes('\n') ? mail : mail.replaceAll('\r', '\n')).replace(PREAMBLE, '');
}

/** @param most the number of mails after which the rest is dropped */
export function splitMailbox(mailbox: Bytes, most: number): readonly Bytes[] {
  return mailbox.split(MAILBOX_LINE, most + 1).slice(1);
}

export function hasMarkup(text: string): boolean {
  return /<\/?(?:html|body|a|p|div|span|w?br|td|pre)[\s/>]|&#x?[\da-f]+;|&(?:gt|shy|equals|num);/i.test(text);
}
