/** Decodes texts that are only searched or shown, and so may have invalid bytes. */

/** Browsers and Node both have it; this layer is compiled without the types of either. */
declare const TextDecoder: new (encoding: string, options?: { fatal: boolean }) => { decode(data: Uint8Array): string };

export function isUtf16([first, second]: Uint8Array): boolean {
  return (first === 0) !== (second === 0) || (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
}

/** Links are ASCII, so they are also found in a text of another code page. */
export function decodeText(data: Uint8Array): string {
  const encoding = !isUtf16(data) ? 'utf-8' : data[0] === 0 || data[0] === 0xfe ? 'utf-16be' : 'utf-16le';
  return new TextDecoder(encoding).decode(data);
}

/** @returns undefined unless the bytes are valid. GB18030 includes GBK. */
export function decodeStrictly(data: Uint8Array, encoding: 'utf-8' | 'gb18030'): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(data);
  } catch {
    return undefined;
  }
}
