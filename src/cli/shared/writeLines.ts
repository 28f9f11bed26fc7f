/** Writes lines to a stream with backpressure: the next lines are computed only when the previous ones have been written. */
import type { Writable } from 'node:stream';

/** Characters in one write. */
const CHUNK_LENGTH = 32_768;

/** Resolves to the error that stopped it. A reader that closes the pipe, as `head` does, is not an error. */
export async function writeLines(lines: Iterable<string>, output: Writable): Promise<Error | undefined> {
  // The callback of `write` gets the error too; without a listener the event would end the process.
  output.on('error', () => {});
  for (const chunk of chunksOf(lines)) {
    const error = await new Promise<NodeJS.ErrnoException | null | undefined>((resolve) => output.write(chunk, resolve));
    if (error) return error.code === 'EPIPE' || error.code === 'ECONNRESET' ? undefined : error;
  }
  return undefined;
}

function* chunksOf(lines: Iterable<string>): Generator<string> {
  let chunk = '';
  try {
    for (const line of lines) {
      chunk += `${line}\n`;
      if (chunk.length < CHUNK_LENGTH) continue;
      yield chunk;
      chunk = '';
    }
  } catch (error) {
    // The lines before the error are still written.
    yield chunk;
    throw error;
  }
  if (chunk !== '') yield chunk;
}
