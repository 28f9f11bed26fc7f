/** Reads and writes assignments and submissions as files and links. */
import { type Bytes, fail, ok, type Result, readText, utf8Encode } from '../base/index.ts';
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
import { findLinks } from './findLinks.ts';
import { FORMAT_VERSION, readDocument, typeOf, writeDocument } from './format.ts';
import type { Assignment, Document, DocumentError, Submission } from './model.ts';
import { primedDocumentModel } from './primingText.ts';

/** Half of what every supported browser opens. */
export const MAX_DOCUMENT_LINK_CHARACTERS = 32_000;

const LINK: LinkFormat = {
  latestVersion: FORMAT_VERSION,
  maxCharacters: MAX_DOCUMENT_LINK_CHARACTERS,
  maxJsonBytes: 400_000,
  model: primedDocumentModel,
};

export type ReadDocument = Result<Document, DocumentError>;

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
  const address = encodeLink(text, FORMAT_VERSION, LINK);
  return address.ok ? ok(`#${typeOf(content)}=${address.value}`) : address;
}

/** Reads a JSON file, or any text with links, such as a mail. @returns at least one result: one for each link */
export function readDocuments(file: Bytes): readonly ReadDocument[] {
  if (file.length > MAX_FILE_BYTES) return [tooLong(file)];
  if (file.startsWith('PK\x03\x04')) return [fail({ code: 'archive' })];
  const text = readText(file);
  // Links are ASCII, so they can also be found in a text of another code page.
  const searched = text.ok ? text.value : file;
  if (searched.trim() === '') return [fail({ code: 'empty' })];
  const isJson = /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[\s\0]*\{(?!\\rtf)/.test(file);
  if (isJson) return [text.ok ? readJsonText(text.value) : fail({ code: 'encoding', flaw: text.error })];
  const links = findLinks(searched, MAX_DOCUMENT_LINK_CHARACTERS);
  if (links.length > 0) return links.map(readLink);
  // With other text around its JSON, a document is damaged rather than foreign.
  if (text.ok && /"etcdscope (?:assignment|submission) /.test(text.value)) return [readJsonText(text.value)];
  return [fail({ code: searched.includes('#run=') ? 'run' : 'foreign' })];
}

function tooLong({ length }: Bytes): ReadDocument {
  return fail({ code: 'long', unit: 'bytes', count: length, most: MAX_FILE_BYTES });
}

/** A link ends with the piece after which its checksum is right. */
function readLink(pieces: readonly string[]): ReadDocument {
  let address = '';
  for (const piece of pieces) {
    address += piece;
    const text = decodeLink(address, LINK);
    if (text.ok) return withoutLine(readJsonText(text.value));
    if (text.error.code !== 'damaged') return text;
  }
  return fail({ code: 'damaged' });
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
