/**
 * Reads whatever a teacher has collected: files, folders, mails, mailboxes and ZIP archives, also inside each other. Each file,
 * mail, attachment and entry gives at least one result.
 */
import {
  type Bytes,
  bytesOfOctets,
  decodeForSearch,
  fail,
  hasByteOrderMark,
  octetsOf,
  readText,
  utf8Encode,
} from '../../base/index.ts';
import { MAX_FILE_BYTES } from '../../runs/index.ts';
import { documentLinkReader } from '../documents.ts';
import { assignmentJsonOf } from '../homeworkFile.ts';
import type { DocumentError, Received } from '../model.ts';
import { isSystemFile, readFolder } from './folder.ts';
import { formatOf, hasMarkup, normalizeMail, splitMails } from './formats.ts';
import {
  failedInput,
  type Input,
  type InputFile,
  LIMITS,
  MAX_ENTRY_BYTES,
  MAX_INPUT_BYTES,
  overLimit,
  tooLarge,
  unreadable,
} from './input.ts';
import { type Budget, isEmptyResult, readTexts } from './readTexts.ts';
import { submissionKey, withReceiptsSkipped, withRepeatsSkipped } from './skipExtras.ts';
import type { ZipEntry } from './zip.ts';

type Results = Promise<readonly Received[]>;

/** Where a file is read. */
interface ReadContext {
  readonly source: string;
  /** The number of archives and mails around it. */
  readonly depth: number;
  readonly budget: Budget;
}

/** Rejects only if the code for a format cannot be loaded. */
export async function readInputs(inputs: readonly Input[]): Results {
  const results: (readonly Received[])[] = [];
  for (const input of inputs) results.push(await ('list' in input ? readFolder(input, readFile) : readFile(input)));
  return withReceiptsSkipped(results.flat());
}

async function readFile(file: InputFile): Results {
  const { name: source, size = 0 } = file;
  if (size > MAX_INPUT_BYTES) return failedInput(source, tooLarge(size, MAX_INPUT_BYTES));
  let data: Uint8Array;
  try {
    data = await file.read();
  } catch (error) {
    return failedInput(source, unreadable(error));
  }
  if (data.length > MAX_INPUT_BYTES) return failedInput(source, tooLarge(data.length, MAX_INPUT_BYTES));
  const budget = { unpacked: LIMITS.unpacked, parts: LIMITS.parts, lines: LIMITS.lines, readLink: documentLinkReader() };
  const received = await readData(data, { source, depth: 0, budget });
  const [first, second] = received;
  // The teacher's own file or link often lies among the submissions. In a mail or a page, it is what a student has sent instead of
  // one.
  const isAssignment = first?.read.ok === true && first.read.value.type === 'assignment' && second === undefined;
  return isAssignment && isHandout(data) ? [{ ...first, role: 'extra' }] : received;
}

/** Whether the data has a form in which assignments are handed out: JSON, a bare link or a homework file. */
function isHandout(data: Uint8Array): boolean {
  const format = formatOf(data);
  if (format !== 'text') return format === 'json';
  const text = decodeForSearch(data);
  return /^\s*[^\s<]+\s*$/.test(text) || assignmentJsonOf(text) !== undefined;
}

async function readData(data: Uint8Array, readContext: ReadContext): Results {
  const { source, depth, budget } = readContext;
  const format = formatOf(data);
  if (format === 'archive') return failedInput(source, { code: 'archive' });
  if (format === 'zip' || format === 'mail' || format === 'mailbox') {
    if (depth >= LIMITS.depth) return failedInput(source, overLimit('depth'));
    if (format === 'zip') return readZip(data, readContext);
    // The parts of a mail name their own encodings, unless an editor has saved the whole mail as text.
    const bytes = normalizeMail(hasByteOrderMark(data) ? utf8Encode(decodeForSearch(data)) : bytesOfOctets(data));
    const mails = splitMails(bytes, budget.parts + 2);
    return withRepeatsSkipped(
      await (format === 'mail' && mails.length === 1 ? readMail(bytes, readContext) : readMailbox(mails, readContext)),
    );
  }
  if (data.length > MAX_FILE_BYTES) return failedInput(source, tooLarge(data.length, MAX_FILE_BYTES));
  if (format === 'opaque') {
    // Without its NULs, UTF-16 reads as ASCII. Other characters are lost, so JSON is not read.
    const text = bytesOfOctets(data.filter((byte) => byte !== 0)).replaceAll('"etcdscope ', '"');
    return withErrorIfEmpty(readTexts(source, withFieldLinks(text), budget), { code: 'opaque' });
  }
  if (format === 'json') {
    // Decoded strictly, so that a student's name is never misread.
    const json = readText(bytesOfOctets(data));
    return json === undefined ? failedInput(source, { code: 'encoding' }) : readTexts(source, [json], budget);
  }
  const text = decodeForSearch(data);
  const homework = assignmentJsonOf(text);
  if (homework !== undefined) return readTexts(source, [homework], budget);
  return readTexts(source, hasMarkup(text) ? [await textOfHtml(text), text] : withFieldLinks(text), budget);
}

/**
 * Word's fields have a link as `HYPERLINK "page" \l "fragment"`. They make a second version, as the text may have a longer link.
 */
function withFieldLinks(text: string): readonly string[] {
  const joined = text.replace(/\\l\s+"(?=submission=|assignment=)/g, '#');
  return joined === text ? [text] : [text, joined];
}

async function textOfHtml(html: string): Promise<string> {
  return (await import('./html.ts')).textOfHtml(html);
}

function withErrorIfEmpty(received: readonly Received[], error: DocumentError): readonly Received[] {
  return received.map((each) => (isEmptyResult(each) ? { ...each, read: fail(error) } : each));
}

function childContext({ source, depth, budget }: ReadContext, name: string): ReadContext {
  return { source: `${source}/${name}`, depth: depth + 1, budget };
}

/** An entry that is too large is named and never unpacked. If the others exceed the budget, none is. */
async function readZip(data: Uint8Array, readContext: ReadContext): Results {
  const { source, budget } = readContext;
  const listed = await (await import('./zip.ts')).listZip(data, budget.parts);
  if (!listed.ok) return failedInput(source, listed.error);
  budget.parts -= listed.value.length;
  const isOffice = listed.value.some(({ name }) => name === '[Content_Types].xml' || name === 'META-INF/manifest.xml');
  const entries = listed.value.filter(({ name }) => (isOffice ? /\.(?:xml|rels)$/.test(name) : !isSystemFile(name)));
  if (entries.length === 0) return failedInput(source, { code: 'empty' });
  const size = entries.reduce((sum, { size }) => sum + (size > MAX_ENTRY_BYTES && !isOffice ? 0 : size), 0);
  if (isOffice && size > MAX_ENTRY_BYTES) return failedInput(source, tooLarge(size, MAX_ENTRY_BYTES));
  if (size > budget.unpacked) return failedInput(source, overLimit('unpacked'));
  budget.unpacked -= size;
  if (isOffice) return readOfficeDocument(entries, readContext);
  const received: Received[] = [];
  for (const entry of entries) {
    const entryContext = childContext(readContext, entry.name);
    const unpacked = entry.size > MAX_ENTRY_BYTES ? fail(tooLarge(entry.size, MAX_ENTRY_BYTES)) : await entry.unpack();
    received.push(
      ...(unpacked.ok ? await readData(unpacked.value, entryContext) : failedInput(entryContext.source, unpacked.error)),
    );
  }
  return received;
}

/** It is one input, with the text of all its XML files. */
async function readOfficeDocument(entries: readonly ZipEntry[], { source, budget }: ReadContext): Results {
  const files: string[] = [];
  for (const entry of entries) {
    const unpacked = await entry.unpack();
    if (!unpacked.ok) return failedInput(source, unpacked.error);
    files.push(decodeForSearch(unpacked.value));
  }
  return withErrorIfEmpty(readTexts(source, withFieldLinks(await textOfHtml(files.join('\n'))), budget), { code: 'opaque' });
}

async function readMailbox(mails: readonly Bytes[], readContext: ReadContext): Results {
  const { source, budget } = readContext;
  if (mails.length > budget.parts) return failedInput(source, overLimit('parts'));
  budget.parts -= mails.length;
  const received: Received[] = [];
  for (const [i, mail] of mails.entries())
    received.push(...(await readMail(mail, { ...readContext, source: `${source} #${i + 1}` }, true)));
  return received;
}

/** @param includeSender the mail has no file name by which the teacher could find it */
async function readMail(bytes: Bytes, outer: ReadContext, includeSender = false): Results {
  if (bytes.length > MAX_FILE_BYTES) return failedInput(outer.source, tooLarge(bytes.length, MAX_FILE_BYTES));
  for (let at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1)) outer.budget.lines--;
  if (outer.budget.lines < 0) return failedInput(outer.source, overLimit('lines'));
  const mail = await (await import('./mail.ts')).parseMail(octetsOf(bytes));
  if (mail === undefined) return failedInput(outer.source, { code: 'damagedMail' });
  const readContext = includeSender && mail.from !== '' ? { ...outer, source: `${outer.source} (${mail.from})` } : outer;
  const { source, budget } = readContext;
  if (mail.attachments.length > budget.parts) return failedInput(source, overLimit('parts'));
  budget.parts -= mail.attachments.length;

  const attached: Received[] = [];
  for (const { name, data, isMailPart } of mail.attachments) {
    const entryContext = childContext(readContext, name);
    attached.push(
      ...(isMailPart ? failedInput(entryContext.source, { code: 'mailPart' }, 'extra') : await readData(data, entryContext)),
    );
  }
  const hasAttachedWork = attached.some(({ role }) => role === undefined);
  const versions = [mail.text, await textOfHtml(mail.html), mail.subject];
  const fromBody = withErrorIfEmpty(readTexts(source, versions, budget, hasAttachedWork), { code: 'emptyMail' });
  const received = [...fromBody, ...attached];
  // Text that only resembles a mail, or has more after it, may have links outside the mail's parts.
  const known = new Set(received.map(submissionKey));
  const fromRawMail = readTexts(source, [bytes], { ...budget }).filter(
    (each) => each.linkEnd !== undefined && submissionKey(each) !== undefined && !known.has(submissionKey(each)),
  );
  const isSuperseded = ({ read }: Received) => fromRawMail.length > 0 && !read.ok && read.error.code === 'emptyMail';
  return [...received.filter((each) => !isSuperseded(each)), ...fromRawMail];
}
