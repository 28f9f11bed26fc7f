/** The summary of a saved run that the list shows. Another release may have written it, so every field is validated. */
import type { ThumbnailData, ThumbnailMember } from '../core/run/thumbnailData.ts';

export interface SavedRunSummary {
  readonly id: number;
  readonly name: string;
  /** ms since 1970. */
  readonly savedAt: number;
  /** Duration, virtual µs. */
  readonly length: number;
  readonly members: number;
  /** The names of its unsafe switches. Omitted: none. */
  readonly unsafe?: readonly string[];
  /** The cluster at the run's opening time. Undefined: an imported run that has not been opened yet. */
  readonly sketch: ThumbnailData | undefined;
}

const MEMBER_STATES: readonly string[] = ['leader', 'candidate', 'follower', 'stopped'] satisfies ThumbnailMember['is'][];

/** The run format's limit for a title, in characters. */
export const MAX_NAME_LENGTH = 200;

/** Collapses whitespace, trims, and truncates to the length of a title. */
export function normalizeName(typed: string): string {
  const characters = [...typed.replace(/\s+/g, ' ').trim()];
  return characters.slice(0, MAX_NAME_LENGTH).join('').trim();
}

/** Undefined if the record has no id, without which its file cannot be found. Other invalid fields get defaults. */
export function parseSavedRunSummary(stored: unknown): SavedRunSummary | undefined {
  if (!isRecord(stored)) return undefined;
  const { id, name, savedAt, length, members, unsafe, sketch } = stored;
  if (typeof id !== 'number') return undefined;
  return {
    id,
    name: typeof name === 'string' ? name : '',
    savedAt: isCount(savedAt) ? savedAt : 0,
    length: isCount(length) ? length : 0,
    members: isCount(members) ? members : 0,
    ...(Array.isArray(unsafe) && unsafe.length > 0 && { unsafe: unsafe.map(String) }),
    sketch: isThumbnailData(sketch) ? sketch : undefined,
  };
}

function isThumbnailData(stored: unknown): stored is ThumbnailData {
  if (!isRecord(stored) || !Array.isArray(stored.members) || !Array.isArray(stored.cut)) return false;
  const { length } = stored.members;
  const isIndex = (index: unknown) => isCount(index) && index < length;
  return (
    length <= 9 &&
    stored.members.every((member) => isRecord(member) && isCount(member.term) && MEMBER_STATES.includes(String(member.is))) &&
    stored.cut.every((pair) => Array.isArray(pair) && pair.length === 2 && pair.every(isIndex))
  );
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
