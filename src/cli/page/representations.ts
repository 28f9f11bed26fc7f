/**
 * The representations of a static file (RFC 9110, 3.2): its content, and the compressed copies that the build writes beside it.
 * They are kept in memory, because a whole class requests the same files at once.
 */
import { createHash } from 'node:crypto';
import { readFileSync, type Stats } from 'node:fs';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';

export interface Representation {
  readonly encoding: 'br' | 'gzip' | 'identity';
  readonly body: Buffer;
  /** A hash of the body. Modification times would not do: a package gives the same one to the files of every version. */
  readonly etag: string;
}

/**
 * @param acceptEncoding the request's header
 * @returns undefined if the file cannot be read
 */
export type SelectRepresentation = (file: string, stats: Stats, acceptEncoding: string) => Representation | undefined;

/** In order of preference. */
const COPIES = [
  { encoding: 'br', suffix: '.br', decompress: brotliDecompressSync },
  { encoding: 'gzip', suffix: '.gz', decompress: gunzipSync },
] as const;

/** A file is read again when it has changed. */
export function createRepresentationCache(): SelectRepresentation {
  const cache = new Map<string, { readonly version: string; readonly representations: readonly Representation[] }>();
  return (file, { ctimeMs, size }, acceptEncoding) => {
    const version = `${ctimeMs} ${size}`;
    if (cache.get(file)?.version !== version) cache.set(file, { version, representations: readRepresentations(file) });
    return cache.get(file)?.representations.find(({ encoding }) => encoding === 'identity' || accepts(acceptEncoding, encoding));
  };
}

/** Leaves out a copy that differs from the file, which may have been edited since the build. */
function readRepresentations(file: string): readonly Representation[] {
  const content = attempt(() => readFileSync(file));
  if (content === undefined) return [];
  const copies = COPIES.flatMap(({ encoding, suffix, decompress }) => {
    const body = attempt(() => readFileSync(file + suffix));
    return body !== undefined && attempt(() => decompress(body))?.equals(content) ? [representationOf(encoding, body)] : [];
  });
  return [...copies, representationOf('identity', content)];
}

function representationOf(encoding: Representation['encoding'], body: Buffer): Representation {
  return { encoding, body, etag: `"${createHash('sha256').update(body).digest('base64url').slice(0, 16)}"` };
}

/** Whether the header lists the encoding, with a weight other than 0. */
function accepts(acceptEncoding: string, encoding: string): boolean {
  return acceptEncoding.split(',').some((item) => {
    const [name, weight = ''] = item.split(';').map((part) => part.trim().toLowerCase());
    return name === encoding && !/^q=0(\.0*)?$/.test(weight);
  });
}

function attempt(read: () => Buffer): Buffer | undefined {
  try {
    return read();
  } catch {
    return undefined; // missing, unreadable or damaged
  }
}
