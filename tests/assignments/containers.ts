/** Writes mails and ZIP archives for tests, without the libraries that read them. */
import { crc32, deflateRawSync } from 'node:zlib';
import { encodeDocumentLink } from '../../src/assignments/index.ts';
import { assert, type Bytes } from '../../src/base/index.ts';
import { submissionFile, submissionIn } from './support.ts';

export function linkOf(name: string): string {
  const link = encodeDocumentLink(submissionIn(submissionFile({ name })));
  assert(link.ok, 'a short submission fits into a link');
  return `https://example.org/etcdscope/${link.value}`;
}

export const bufferOf = (file: Bytes): Buffer => Buffer.from(file, 'latin1');
export const wrap = (text: string, width: number, separator: string): string =>
  (text.match(new RegExp(`.{1,${width}}`, 'g')) ?? []).join(separator);

/** A MIME part in base64. */
export function part(type: string, content: Bytes, headers = ''): Bytes {
  return `Content-Type: ${type}\r\n${headers}Content-Transfer-Encoding: base64\r\n\r\n${wrap(bufferOf(content).toString('base64'), 76, '\r\n')}\r\n`;
}

export const attachment = (name: string, content: Bytes, type = 'application/octet-stream'): Bytes =>
  part(type, content, `Content-Disposition: attachment; filename="${name}"\r\n`);

export function multipart(type: string, ...parts: Bytes[]): Bytes {
  const boundary = `b${crc32(parts.join(''))}`;
  return `Content-Type: multipart/${type}; boundary=${boundary}\r\n\r\n${parts.map((each) => `--${boundary}\r\n${each}\r\n`).join('')}--${boundary}--\r\n`;
}

export const mail = (body: Bytes): Bytes => `From: Ann <ann@example.org>\r\nSubject: Homework\r\nMIME-Version: 1.0\r\n${body}`;
export const mailbox = (...mails: Bytes[]): Bytes => mails.map((each) => `From - Mon Jan  5 10:00:00 2026\n${each}\n`).join('');

export interface PackedEntry {
  readonly packed: Buffer;
  readonly size: number;
  readonly crc: number;
  readonly flags?: number;
  readonly method?: number;
}

export function pack(content: Bytes | Buffer): PackedEntry {
  const data = typeof content === 'string' ? bufferOf(content) : content;
  return { packed: deflateRawSync(data), size: data.length, crc: crc32(data) };
}

/** Names are bytes, and are not marked as UTF-8. */
export function zip(entries: Readonly<Record<Bytes, Bytes | PackedEntry>>): Bytes {
  const uint16s = (...values: number[]) => values.map((value) => String.fromCharCode(value & 255, (value >>> 8) & 255)).join('');
  const uint32s = (...values: number[]) => values.map((value) => uint16s(value, value >>> 16)).join('');
  let files = '';
  let directory = '';
  for (const [name, entry] of Object.entries(entries)) {
    const { packed, size, crc, flags = 0, method = 8 } = typeof entry === 'string' ? pack(entry) : entry;
    const header = uint16s(20, flags, method, 0, 33) + uint32s(crc, packed.length, size) + uint16s(name.length, 0);
    directory += `PK\x01\x02${uint16s(20)}${header}${uint16s(0, 0, 0)}${uint32s(0, files.length)}${name}`;
    files += `PK\x03\x04${header}${name}${packed.toString('latin1')}`;
  }
  const count = Object.keys(entries).length;
  return `${files}${directory}PK\x05\x06${uint16s(0, 0, count, count)}${uint32s(directory.length, files.length)}${uint16s(0)}`;
}
