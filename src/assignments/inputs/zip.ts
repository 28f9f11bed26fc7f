/** Lists and unpacks ZIP archives with zip.js, which stops an entry that outgrows its declared size. Lazy-loaded. */
import {
  ERR_ENCRYPTED_CENTRAL_DIRECTORY,
  ERR_UNSUPPORTED_COMPRESSION,
  type FileEntry,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipReader,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import { fail, ok, type Result } from '../../base/index.ts';
import type { DocumentError } from '../model.ts';
import { overLimit } from './input.ts';
import { nameDecoder } from './zipNames.ts';

export interface ZipEntry {
  readonly name: string;
  /** Unpacked. */
  readonly size: number;
  unpack(): Promise<Result<Uint8Array, DocumentError>>;
}

/** @param maxEntries the number of entries above which the archive is refused */
export async function listZip(data: Uint8Array, maxEntries: number): Promise<Result<readonly ZipEntry[], DocumentError>> {
  const reader = new ZipReader(new Uint8ArrayReader(data), {
    useWebWorkers: false,
    checkCrc32: true,
    // Names are only shown, and nothing is written.
    filenameValidation: 'tolerant',
    // Turns off the library's guess for each name.
    filenameEncoding: 'cp437',
  });
  const entries: FileEntry[] = [];
  let count = 0;
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (++count > maxEntries) return fail(overLimit('parts'));
      if (!entry.directory) entries.push(entry);
    }
  } catch (error) {
    return fail(causeOf(error));
  }
  const decode = nameDecoder(entries.filter((entry) => !entry.filenameUTF8).map((entry) => entry.rawFilename));
  const nameOf = (entry: FileEntry) => (entry.filenameUTF8 ? undefined : decode(entry.rawFilename)) ?? entry.filename;
  return ok(entries.map((entry) => ({ name: nameOf(entry), size: entry.uncompressedSize, unpack: () => unpack(entry) })));
}

async function unpack(entry: FileEntry): Promise<Result<Uint8Array, DocumentError>> {
  if (entry.encrypted) return fail({ code: 'encrypted' });
  // Deflate64 would need a codec that is not bundled.
  if (entry.compressionMethod === DEFLATE64) return fail({ code: 'compression' });
  try {
    return ok(await entry.getData(new Uint8ArrayWriter()));
  } catch (error) {
    return fail(causeOf(error));
  }
}

const DEFLATE64 = 9;

function causeOf(error: unknown): DocumentError {
  const message = error instanceof Error ? error.message : '';
  if (message === ERR_ENCRYPTED_CENTRAL_DIRECTORY) return { code: 'encrypted' };
  return { code: message === ERR_UNSUPPORTED_COMPRESSION ? 'compression' : 'damagedArchive' };
}
