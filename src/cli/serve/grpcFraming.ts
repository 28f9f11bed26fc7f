/** gRPC message framing: each message has a five-byte prefix with its compression flag and length. */
import type { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import type { Bytes } from '../../base/index.ts';
import type { GrpcStatus } from '../../console/index.ts';

const PREFIX = 5;
const INTERNAL = 13;
const RESOURCE_EXHAUSTED = 8;

export interface FrameReader {
  /** The size limit of one message, in bytes. */
  readonly maxSize: number;
  /** Whether the stream's `grpc-encoding` is gzip. */
  readonly isGzip?: boolean;
  /** Once this returns true, further data is discarded. */
  readonly isFinished: () => boolean;
  readonly onMessage: (message: Bytes) => void;
  /** Called for a malformed or oversized message. */
  readonly onError: (status: GrpcStatus) => void;
  /** The stream has ended. @param isTruncated in the middle of a message */
  readonly onEnd?: (isTruncated: boolean) => void;
}

export function readFrames(
  stream: Readable,
  { maxSize, isGzip = false, isFinished, onMessage, onError, onEnd }: FrameReader,
): void {
  let parts: Buffer[] = [];
  let length = 0;
  let neededBytes = PREFIX;
  stream.on('data', (part: Buffer) => {
    if (isFinished()) return;
    parts.push(part);
    length += part.length;
    while (length >= neededBytes && !isFinished()) {
      const [first] = parts;
      const whole = parts.length === 1 && first !== undefined ? first : Buffer.concat(parts);
      const size = whole.readUInt32BE(1);
      if (size > maxSize)
        return onError({ code: RESOURCE_EXHAUSTED, message: `grpc: received message larger than max (${size} vs. ${maxSize})` });
      parts = [whole];
      neededBytes = PREFIX + size;
      if (length < neededBytes) return;
      const message = unpack(whole.readUInt8(0), isGzip, whole.subarray(PREFIX, neededBytes), maxSize);
      parts = [whole.subarray(neededBytes)];
      length -= neededBytes;
      neededBytes = PREFIX;
      if (typeof message !== 'string') return onError(message);
      onMessage(message);
    }
  });
  stream.on('end', () => {
    if (!isFinished()) onEnd?.(length > 0);
  });
}

/**
 * @param format the frame's first byte: 0 is uncompressed, 1 compressed
 * @returns the message, or grpc-go's error
 */
function unpack(format: number, isGzip: boolean, bytes: Buffer, maxBytes: number): Bytes | GrpcStatus {
  if (format === 0) return bytes.toString('latin1');
  if (format > 1) return { code: INTERNAL, message: `grpc: received unexpected payload format ${format}` };
  if (!isGzip) return { code: INTERNAL, message: 'grpc: compressed flag set with identity or empty encoding' };
  try {
    return gunzipSync(bytes, { maxOutputLength: maxBytes }).toString('latin1');
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'; // zlib throws nothing else
    return isTooLarge
      ? { code: RESOURCE_EXHAUSTED, message: `grpc: received message after decompression larger than max ${maxBytes}` }
      : { code: INTERNAL, message: 'grpc: failed to decompress the message: gzip: invalid header' };
  }
}

export function encodeFrame(message: Bytes): Buffer {
  const bytes = Buffer.allocUnsafe(PREFIX + message.length);
  bytes[0] = 0;
  bytes.writeUInt32BE(message.length, 1);
  bytes.write(message, PREFIX, 'latin1');
  return bytes;
}
