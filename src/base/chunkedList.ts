/** A chunked list with copy-on-write chunks, which makes Raft logs cheap to clone for checkpoints. */
import { assert } from './assert.ts';

const CHUNK_SIZE = 256;

/**
 * A list of immutable items, stored in chunks of 256. A clone shares all chunks and copies only the array that points to them.
 * Items can be appended, truncated from the end and dropped from the front.
 */
export interface Chunks<T> {
  /** Position of the first retained item. Dropping items does not renumber the rest. */
  start: number;
  /** One past the position of the last item. */
  end: number;
  /** chunks[i] holds the positions (firstChunk + i) · 256 … + 255. */
  chunks: T[][];
  firstChunk: number;
  /** Chunks with an absolute number below this may be shared with a clone, and are copied before they change. */
  ownedFrom: number;
}

/** Creates an empty list whose first item will be at position `start`. */
export function createChunks<T>(start = 0): Chunks<T> {
  const chunk = Math.floor(start / CHUNK_SIZE);
  return { start, end: start, chunks: [], firstChunk: chunk, ownedFrom: chunk };
}

/** The item at `position`, or undefined outside [start, end). */
export function chunkAt<T>(list: Chunks<T>, position: number): T | undefined {
  if (position < list.start || position >= list.end) return undefined;
  return list.chunks[Math.floor(position / CHUNK_SIZE) - list.firstChunk]?.[position % CHUNK_SIZE];
}

/** Adds one item at the end. */
export function chunkPush<T>(list: Chunks<T>, item: T): void {
  const number = Math.floor(list.end / CHUNK_SIZE);
  const slot = number - list.firstChunk;
  const chunk = list.chunks[slot];
  if (chunk === undefined) {
    const fresh: T[] = new Array<T>(list.end % CHUNK_SIZE); // holes only below `start`
    fresh.push(item);
    list.chunks.push(fresh);
  } else if (number < list.ownedFrom) {
    const copy = chunk.slice(0, list.end % CHUNK_SIZE);
    copy.push(item);
    list.chunks[slot] = copy;
    list.ownedFrom = number;
  } else {
    const length = list.end % CHUNK_SIZE;
    if (chunk.length !== length) chunk.length = length; // discard truncated items
    chunk.push(item);
  }
  list.end++;
}

/** Removes all items from position `end` on. `end` must be at least `start`. */
export function chunkTruncate<T>(list: Chunks<T>, end: number): void {
  assert(end >= list.start && end <= list.end, 'a list is cut inside itself', { start: list.start, end: list.end, at: end });
  const keep = Math.max(0, Math.ceil(end / CHUNK_SIZE) - list.firstChunk);
  if (list.chunks.length > keep) list.chunks.length = keep;
  list.end = end;
  // A shared last chunk is copied by the next push, which uses `end` instead of the chunk's length.
}

/** Drops everything before `start`. */
export function chunkDrop<T>(list: Chunks<T>, start: number): void {
  assert(start >= list.start && start <= list.end, 'a list is dropped inside itself', {
    start: list.start,
    end: list.end,
    at: start,
  });
  const first = Math.floor(start / CHUNK_SIZE);
  if (first > list.firstChunk) {
    list.chunks = list.chunks.slice(first - list.firstChunk);
    list.firstChunk = first;
    list.ownedFrom = Math.max(list.ownedFrom, first);
  }
  list.start = start;
}

/** Items in [from, to) as a fresh array. */
export function chunkSlice<T>(list: Chunks<T>, from: number, to: number): T[] {
  assert(from >= list.start && to <= list.end && from <= to, 'a slice lies inside its list', {
    start: list.start,
    end: list.end,
    from,
    to,
  });
  const out: T[] = [];
  for (let position = from; position < to;) {
    const offset = position % CHUNK_SIZE;
    const chunk = list.chunks[Math.floor(position / CHUNK_SIZE) - list.firstChunk] as T[]; // inside [start, end)
    const stop = Math.min(CHUNK_SIZE, offset + to - position);
    for (let i = offset; i < stop; i++) out.push(chunk[i] as T); // filled up to `end`
    position += stop - offset;
  }
  return out;
}

/** Returns a clone that shares every chunk. From now on both lists copy a chunk before changing it. */
export function cloneChunks<T>(list: Chunks<T>): Chunks<T> {
  const shared = Math.ceil(list.end / CHUNK_SIZE);
  list.ownedFrom = Math.max(list.ownedFrom, shared);
  return { start: list.start, end: list.end, chunks: list.chunks.slice(), firstChunk: list.firstChunk, ownedFrom: list.ownedFrom };
}
