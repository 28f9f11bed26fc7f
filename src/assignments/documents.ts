/** Reads and writes assignments and submissions as files and links. */
import { type Bytes, decodeForSearch, fail, octetsOf, ok, type Result, readText, utf8Encode } from '../base/index.ts';
import {
  decodeLink,
  encodeLink,
  type LinkFormat,
  locateError,
  MAX_FILE_BYTES,
  misspellingIn,
  parseJsonText,
  printJson,
  withoutLine,
} from '../runs/index.ts';
import { findSubmissionJson, type JsonText } from './findJson.ts';
import { findLinks, type LinkText } from './findLinks.ts';
import { digestOf, LATEST_VERSION, readDocument, typeOf, versionOf, writeDocument } from './format.ts';
import { createLinkReader, type LinkReader } from './linkReader.ts';
import type { Assignment, Document, DocumentError, ReadDocument, Submission } from './model.ts';
import { primedDocumentModel } from './primingText.ts';

/** Half of what every supported browser opens. */
export const MAX_DOCUMENT_LINK_CHARACTERS = 32_000;

const LINK: LinkFormat = {
  latestVersion: LATEST_VERSION,
  maxCharacters: MAX_DOCUMENT_LINK_CHARACTERS,
  maxJsonBytes: 400_000,
  model: primedDocumentModel,
};

/** The start of a JSON object. A NUL is let through, so that the file is then refused for its encoding. */
export const JSON_START = /^[\s\0]*\{(?!\\rtf)/;

/** Fails with the error that reading the file would give. */
export function writeDocumentFile(content: Assignment | Submission): Result<Bytes, DocumentError> {
  const text = `${printJson(writeDocument(content))}\n`;
  const file = utf8Encode(text);
  const read = file.length > MAX_FILE_BYTES ? tooLong(file) : withoutLine(readJsonText(text));
  return read.ok ? ok(file) : read;
}

/** @returns the URL fragment, `#assignment=…` or `#submission=…`; fails with `long` if only a file can hold the content */
export function encodeDocumentLink(content: Assignment | Submission): Result<string, DocumentError> {
  const text = JSON.stringify(writeDocument(content));
  const read = withoutLine(readJsonText(text));
  if (!read.ok) return read;
  const address = encodeLink(text, versionOf(content), LINK);
  return address.ok ? ok(`#${typeOf(content)}=${address.value}`) : address;
}

/** A document or an error, from a JSON text or from one link. */
export interface Found {
  readonly read: ReadDocument;
  readonly link?: LinkText;
}

/**
 * Reads a JSON file, or a plain text with links. Mails, archives and HTML need `readInputs`.
 * @returns at least one result
 */
export function readDocuments(file: Bytes): readonly ReadDocument[] {
  if (file.length > MAX_FILE_BYTES) return [tooLong(file)];
  const text = readText(file);
  const decoded = text ?? decodeForSearch(octetsOf(file));
  if (text === undefined && JSON_START.test(decoded)) return [fail({ code: 'encoding' })];
  return Array.from(documentsIn(decoded, documentLinkReader()), ({ read }) => read);
}

export function documentLinkReader(): LinkReader {
  return createLinkReader(
    (address) => decodeLink(address, LINK),
    (text) => withoutLine(readJsonText(text)),
  );
}

/** Yields at least one result. A link or a submission that is repeated counts once. */
export function* documentsIn(text: string, readLink: LinkReader): Generator<Found> {
  const json = JSON_START.test(text) ? readJsonText(text) : undefined;
  // Other JSON may have links, as the export of a chat does.
  if (json !== undefined && (json.ok || (json.error.code !== 'foreign' && json.error.code !== 'syntax'))) {
    yield { read: json };
    return;
  }
  const seen = new Set<Document | string>();
  for (const link of findLinks(text, MAX_DOCUMENT_LINK_CHARACTERS)) {
    const read = readLink(link);
    const key = read.ok ? read.value : link.pieces.join('');
    const isRepeated = seen.has(key);
    if (!isRepeated) yield { read, link };
    seen.add(key);
    if (read.ok && read.value.type === 'submission' && !isRepeated) seen.add(digestOf(read.value.submission));
  }
  let unreadCount = text.split('"etcdscope submission ').length - 1;
  for (const pasted of findSubmissionJson(text)) {
    const read = readPastedJson(pasted);
    const key = read.ok && read.value.type === 'submission' ? digestOf(read.value.submission) : pasted.text;
    if (!seen.has(key)) yield { read };
    seen.add(key);
    unreadCount--;
  }
  // Any other JSON of a document is damaged rather than foreign.
  const hasJson = unreadCount > 0 || (seen.size === 0 && text.includes('"etcdscope assignment '));
  if (hasJson) yield { read: json ?? readJsonText(text) };
  else if (seen.size === 0)
    yield { read: json ?? fail({ code: text.trim() === '' ? 'empty' : text.includes('#run=') ? 'run' : 'foreign' }) };
}

/** An error has its position in the surrounding text. */
function readPastedJson({ text, linesBefore, columnsBefore }: JsonText): ReadDocument {
  const read = readJsonText(text);
  // The surrounding text may be in an unknown encoding, and a student's name must not be misread.
  if (read.ok) return text.includes('\ufffd') ? fail({ code: 'garbled' }) : read;
  const { error } = read;
  if (error.code === 'syntax')
    return fail({ ...error, line: error.line + linesBefore, column: error.column + (error.line === 1 ? columnsBefore : 0) });
  return error.code === 'content' ? fail({ ...error, line: error.line + linesBefore }) : read;
}

function tooLong({ length }: Bytes): ReadDocument {
  return fail({ code: 'long', unit: 'bytes', count: length, most: MAX_FILE_BYTES });
}

function readJsonText(text: string): ReadDocument {
  const json = parseJsonText(text);
  if (!json.ok) return json;
  const read = readDocument(json.value);
  if (!read.ok) return fail(read.error.code === 'content' ? locateError(read.error, text) : read.error);
  // Ignoring a misspelled field would grade something else than its author meant.
  const misspelling = misspellingIn(read.value.ignored);
  return misspelling === undefined ? ok(read.value.document) : fail(locateError(misspelling, text));
}
