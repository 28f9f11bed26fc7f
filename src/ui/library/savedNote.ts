/** What the list of saved runs shows of one: data that another release may have written, so nothing of it is taken on trust. */
import type { Sketch, SketchedMember } from '../stores/sketch.ts';

export interface SavedNote {
  readonly id: number;
  readonly name: string;
  /** ms since 1970. */
  readonly savedAt: number;
  /** How long the run is, virtual µs. */
  readonly length: number;
  readonly members: number;
  /** The cluster at the moment at which it opens; undefined: nobody has played it here. */
  readonly sketch: Sketch | undefined;
}

const LOOKS: readonly string[] = ['leader', 'candidate', 'follower', 'stopped'] satisfies SketchedMember['is'][];

/** Letters of a name: as many as the format has room for in a title. */
export const MOST_NAME = 200;

/** One line without spaces at its ends, and no longer than a title. '' where there is nothing to read in it. */
export function tidyName(typed: string): string {
  const letters = [...typed.replace(/\s+/g, ' ').trim()];
  return letters.slice(0, MOST_NAME).join('').trim();
}

/** Undefined: it is none, and its file could not be found either. A sketch that cannot be read is left out. */
export function readNote(kept: unknown): SavedNote | undefined {
  if (!isRecord(kept)) return undefined;
  const { id, name, savedAt, length, members, sketch } = kept;
  if (typeof id !== 'number') return undefined;
  return {
    id,
    name: typeof name === 'string' ? name : '',
    savedAt: isCount(savedAt) ? savedAt : 0,
    length: isCount(length) ? length : 0,
    members: isCount(members) ? members : 0,
    sketch: isSketch(sketch) ? sketch : undefined,
  };
}

function isSketch(kept: unknown): kept is Sketch {
  if (!isRecord(kept) || !Array.isArray(kept.members) || !Array.isArray(kept.cut)) return false;
  const { length } = kept.members;
  const isPlace = (place: unknown) => isCount(place) && place < length;
  return (
    length <= 9 &&
    kept.members.every((member) => isRecord(member) && isCount(member.term) && LOOKS.includes(String(member.is))) &&
    kept.cut.every((pair) => Array.isArray(pair) && pair.length === 2 && pair.every(isPlace))
  );
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
