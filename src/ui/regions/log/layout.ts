/** Sizes the log's columns by importance: the entries that the headline names and the writes that matter show their commands. */
import type { Messages } from '../../../i18n/index.ts';
import {
  type EntryText,
  entriesAt,
  type Frame,
  headlineIndexes,
  highestTerm,
  type IndexRange,
  importantIndexes,
  isPlaceholder,
} from '../../../view/index.ts';
import { columnCount } from '../../core/format/textWidth.ts';
import { BADGE_CHARS, internalText, isWrite } from './cellText.ts';
import {
  CHAR,
  commitColumnWidth,
  type DiscardedColumn,
  discardedColumn,
  FAIR_CHARS,
  GAP,
  MAX_CHARS,
  minPitch,
  SPACE,
  textChars,
  textPitch,
} from './columnWidths.ts';

/** Width of a row's header in em: name and crown, or on a phone with the role below. */
export const ROW_LABEL = 3.5;
export const ROW_LABEL_WITH_ROLE = 4.75;
/** The extra width of a column without text if the row has room, em. */
const PADDING = 0.7;
/** Width of a column of folded entries, em. */
const FOLD_COLUMN = 4.75;
/** Where there is room, a discarded entry has this share of a large cell's width. */
const DISCARDED_SHARE = 0.8;
/** A no-op is named while it is one of this many newest entries, apart from folded ones. */
const RECENT_ENTRIES = 3;
/** The most columns that are widened at the expense of the range. */
const MAX_IMPORTANT = 4;
/** Text grows in a box wider than this many em, as in a maximized log, up to `MAX_SCALE`. */
const SCALE_FROM = 60;
const MAX_SCALE = 1.4;
/** Factors on the text size of an enlarged log. They are few, so that the size seldom changes. */
export const ENLARGEMENTS = [1.75, 1.5, 4 / 3, 7 / 6];

export interface LogBox {
  /** Width of a row, px. */
  readonly width: number;
  /** Text size, px. */
  readonly font: number;
  /** Width of a row's header, em. */
  readonly label: number;
}

/** The size of the cells of given logs, px. */
export interface LogCellSize {
  /** The width of a column without text, with its gap. */
  readonly pitch: number;
  readonly termFont: number;
}

interface LogRequest {
  /** The indexes that should be in view. Only important entries are widened at their expense. */
  readonly range: IndexRange;
  /** The indexes that are shown if there is room for `columns` of them. */
  readonly windowOf: (columns: number) => IndexRange;
  /** 'exact' shows `range` and nothing else; 'texts' widens every column. */
  readonly mode?: 'auto' | 'exact' | 'texts';
  /** No column is widened at the expense of these indexes. */
  readonly marked?: readonly number[];
  /** Entries that were discarded until this time get no room. */
  readonly clearedAt?: number;
  /** Whether a recent no-op gets room for its name. */
  readonly namesNoop?: boolean;
  /** Whether an entry that the headline names shows its command even if no client wrote it. */
  readonly namesAnyKind?: boolean;
  /** Whether the other entries that no client wrote are named too, in the room that is left. */
  readonly namesInternal?: boolean;
  /** Whether the remaining entries that no client wrote say "internal", in place of a bare term. */
  readonly labelsInternal?: boolean;
  /** Whether the note on a conflict gets room. */
  readonly hasNotes?: boolean;
  /** Whether the commit index, or "down", gets room beside the name. */
  readonly hasCommitColumn?: boolean;
  readonly hasDiscarded?: boolean;
  /** Each of these runs of internal entries is one column. */
  readonly runs?: readonly IndexRange[];
  /** The column of this index also stands for all before it, which start-up wrote; 0 = none does. */
  readonly startUp?: number;
  /** The cells have this size. While all of `range` fits, neither a command nor a discarded entry moves a given entry. */
  readonly cellSize?: LogCellSize | undefined;
}

export interface LogColumn {
  /** With its gap, px. */
  readonly width: number;
  /** Characters in a cell's line of text; 0 = it has none. */
  readonly chars: number;
  /** It also stands for the entries from this index on. */
  readonly foldsFrom?: number;
  readonly isStartUp?: boolean;
  /** A later column stands for it, so it has no width and no cells. */
  readonly isFolded?: boolean;
  /** The headline names its entry, so it has a text even where the picture leaves out those of internal entries. */
  readonly isNamed?: boolean;
  /** Its text is that of `internalText`. */
  readonly isInternal?: boolean;
}

export interface LogLayout extends IndexRange {
  readonly columns: readonly LogColumn[];
  /** Text size, px. */
  readonly font: number;
  /** Left edge of the first column, px from the row's own left edge. */
  readonly cellsAt: number;
  /** The part of that distance which the commit index takes, px. */
  readonly commitWidth: number;
  /** It follows the last column. Undefined: no member has just discarded an entry. */
  readonly discarded?: DiscardedColumn | undefined;
}

/** The characters of the wide columns, by index. */
type WideColumns = ReadonlyMap<number, number>;

/** A row grants width to its columns in the order in which they ask for it. */
interface RowSpace {
  /** Returns the columns in view that have such an entry and are neither wide nor folded, the newest first. */
  having(test: (entry: EntryText) => boolean): number[];
  /** Gives a column up to `limit` characters, if the marked indexes stay in view, or with `keepsRange` the whole range. */
  widen(index: number, limit: number, keepsRange?: boolean): void;
  /** Pads the narrow columns, if the range then stays in view. */
  pad(): void;
}

/** Factor on the text size and the row height. */
export function scaleOf({ width, font }: Pick<LogBox, 'width' | 'font'>): number {
  return Math.max(1, Math.min(MAX_SCALE, width / (SCALE_FROM * font)));
}

/** Columns are never stretched to fill the row, so a new entry moves the others only if it needs their space. */
export function layoutLog(frame: Frame, messages: Messages, box: LogBox, request: LogRequest): LogLayout {
  const { mode = 'auto', namesAnyKind = true, hasNotes = true, startUp = 0 } = request;
  const { hasCommitColumn = true, hasDiscarded = false, runs = [], marked = [], cellSize } = request;
  const range = { ...request.range, first: Math.max(startUp, request.range.first) };
  const windowOf = (columns: number): IndexRange => {
    const window = request.windowOf(columns);
    return window.first < startUp ? { first: startUp, last: startUp + columns - 1 } : window;
  };
  const { font } = box;
  const term = highestTerm(frame);
  const commitWidth = hasCommitColumn ? commitColumnWidth(frame, font) : 0;
  const cellsAt = box.label * font + commitWidth;
  const tight = Math.max(minPitch(font, term), cellSize?.pitch ?? 0);
  const spare = box.width - cellsAt - lengthOf(range) * tight;
  const isFixed = cellSize !== undefined && spare >= 0;
  const discardedFit = isFixed ? { pitch: DISCARDED_SHARE * tight, room: spare } : { pitch: 0, room: Number.POSITIVE_INFINITY };
  const discarded = hasDiscarded ? discardedColumn(frame, messages, { ...discardedFit, font, term }, request.clearedAt) : undefined;
  const room = box.width - cellsAt - (discarded?.width ?? 0);
  const folds = startUp > 0 ? [{ first: 1, last: startUp }, ...runs] : runs;
  const foldAt = (index: number) => folds.find((fold) => contains(fold, index));
  const foldedCount = runs.reduce((sum, run) => sum + lengthOf(run), 0);
  const widePitch = (chars: number) => Math.max(tight, textPitch(font, term, chars, cellSize?.termFont));
  // Large cells are followed by one empty column, at which a nextIndex can point.
  const maxCount = range.last - Math.max(0, startUp - 1) + (cellSize === undefined ? 0 : 1);
  const capacity = Math.max(mode === 'exact' ? lengthOf(range) : 1, Math.floor(room / tight));
  const named = namedWithText(frame, namesAnyKind).filter((index) => index > startUp);
  const isInternal = (index: number) => !named.includes(index) && saysInternal(entriesAt(frame, index), request);
  const charsAt = (index: number, limit = MAX_CHARS) =>
    isInternal(index)
      ? Math.max(...entriesAt(frame, index).map((entry) => columnCount(internalText(messages, entry))))
      : textChars(frame, messages, index, hasNotes, limit);

  /** The indexes in view beside these wide columns; undefined if one of those would be out of view. */
  const windowWith = (wide: WideColumns, pitch: number): IndexRange | undefined => {
    const rest = [...wide.values()].reduce((left, chars) => left - widePitch(chars), room);
    const fits = (window: IndexRange) => {
      const overlaps = folds.map((fold) => overlapOf(fold, window)).filter((length) => length > 0);
      const narrow = overlaps.reduce((left, length) => left - length, lengthOf(window) - wide.size);
      return narrow * pitch + overlaps.length * FOLD_COLUMN * font <= rest;
    };
    let count = Math.max(1, Math.min(maxCount, wide.size + foldedCount + Math.floor(rest / pitch)));
    while (count > 1 && !fits(windowOf(count))) count--;
    const window = windowOf(count);
    return fits(window) && [...wide.keys()].every((index) => contains(window, index)) ? window : undefined;
  };

  let wide: WideColumns = new Map();
  let pitch = tight;
  let inView = windowWith(wide, pitch) ?? windowOf(1);
  const space: RowSpace = {
    having(test) {
      const narrow = indexesOf(inView).filter((index) => !foldAt(index) && !wide.has(index));
      return narrow.filter((index) => entriesAt(frame, index).some(test)).reverse();
    },
    widen(index, limit, keepsRange) {
      const next = new Map(wide).set(index, charsAt(index, limit));
      const window = windowWith(next, pitch);
      if (window === undefined) return;
      const isKept = keepsRange ? covers(window, range) : marked.every((each) => contains(window, each));
      if (!isKept) return;
      wide = next;
      inView = window;
    },
    pad() {
      const padded = tight + PADDING * font;
      const window = windowWith(wide, padded);
      if (window === undefined || !covers(window, range)) return;
      pitch = padded;
      inView = window;
    },
  };

  if (mode === 'texts') {
    for (let count = 1; count <= Math.min(capacity, range.last); count++) {
      const next = new Map(indexesOf(windowOf(count)).map((index) => [index, charsAt(index)]));
      if (count > 1 && [...next.values()].reduce((sum, chars) => sum + widePitch(chars), 0) > room) break;
      wide = next;
    }
  } else if (cellSize !== undefined) widenNewWrites(space, isFixed);
  else widenByImportance(space, frame, named, range.last - foldedCount - RECENT_ENTRIES, request);

  const window = mode === 'texts' ? windowOf(wide.size) : inView;
  const columns = indexesOf(window).map((index): LogColumn => {
    const fold = foldAt(index);
    if (fold !== undefined && index < Math.min(fold.last, window.last)) return { width: 0, chars: 0, isFolded: true };
    if (fold !== undefined) return { width: FOLD_COLUMN * font, chars: 0, foldsFrom: fold.first, isStartUp: index === startUp };
    const chars = wide.get(index);
    if (chars === undefined) return { width: pitch, chars: 0 };
    return { width: widePitch(chars), chars, isNamed: namesAnyKind && named.includes(index), isInternal: isInternal(index) };
  });
  return { ...window, columns, font, cellsAt, commitWidth, discarded };
}

/** Among large cells, the writes after the given entries show their commands. If the row is too short, only the newest does. */
function widenNewWrites({ having, widen }: RowSpace, isFixed: boolean): void {
  const [lastGiven = 0] = having(isPlaceholder);
  const writes = having(isWrite).filter((index) => index > lastGiven);
  for (const index of writes.slice(0, isFixed ? undefined : 1)) {
    widen(index, BADGE_CHARS, isFixed);
    widen(index, FAIR_CHARS, isFixed);
  }
}

/** @param lastOld a no-op up to this index is not named */
function widenByImportance(space: RowSpace, frame: Frame, named: readonly number[], lastOld: number, request: LogRequest): void {
  const { having, widen, pad } = space;
  const { namesNoop = true, namesInternal = false, labelsInternal = false } = request;
  const important = importantIndexes(frame, MAX_IMPORTANT);
  // The first two important entries, which in a partition are the writes of its sides, share the row before either is lengthened.
  for (const index of [...named.slice(0, 1), ...important.slice(0, 2)]) widen(index, FAIR_CHARS);
  const [noop] = having(({ kind, index }) => namesNoop && kind === 'noop' && index > lastOld);
  if (noop !== undefined) widen(noop, FAIR_CHARS, important.length === 0);
  const [internal] = having((entry) => entry.index > lastOld && saysInternal([entry], request));
  if (internal !== undefined) widen(internal, FAIR_CHARS, true);
  for (const index of new Set([...named, ...important])) {
    widen(index, FAIR_CHARS);
    widen(index, MAX_CHARS);
  }
  pad();
  for (const index of having(isWrite)) widen(index, MAX_CHARS, true);
  if (!namesInternal && !labelsInternal) return;
  for (const index of having((entry) => !isWrite(entry) && !isPlaceholder(entry))) widen(index, MAX_CHARS, true);
}

/** @param entries those of one column */
function saysInternal(entries: readonly EntryText[], { labelsInternal = false, namesNoop = true }: LogRequest): boolean {
  const hasOwnText = (entry: EntryText) => isWrite(entry) || isPlaceholder(entry) || (namesNoop && entry.kind === 'noop');
  return labelsInternal && entries.length > 0 && !entries.some(hasOwnText);
}

/** Like `layoutLog`, in the largest type that loses none of its columns and texts. */
export function layoutEnlargedLog(frame: Frame, messages: Messages, box: LogBox, request: LogRequest): LogLayout {
  const plain = layoutLog(frame, messages, box, request);
  for (const factor of ENLARGEMENTS) {
    const large = layoutLog(frame, messages, { ...box, font: Math.round(box.font * factor) }, request);
    const charsAt = (at: number) => large.columns[plain.first - large.first + at]?.chars ?? 0;
    if (covers(large, plain) && plain.columns.every(({ chars }, at) => charsAt(at) >= chars)) return large;
  }
  return plain;
}

/** The width of a row that shows all of `range`, with the texts of its important entries or of all; px. */
export function rowWidth(frame: Frame, messages: Messages, font: number, range: IndexRange, texts: 'important' | 'all'): number {
  const term = highestTerm(frame);
  const named = namedWithText(frame, true);
  const important = importantIndexes(frame, MAX_IMPORTANT);
  const widthAt = (index: number) => {
    const hasText = texts === 'all' ? entriesAt(frame, index).some(isWrite) : important.includes(index);
    if (hasText || named.includes(index)) return textPitch(font, term, textChars(frame, messages, index));
    return minPitch(font, term) + (texts === 'all' ? PADDING * font : 0);
  };
  return indexesOf(range).reduce((sum, index) => sum + widthAt(index), ROW_LABEL * font + commitColumnWidth(frame, font));
}

/** The first few indexes that the headline names and whose cells have a text. */
function namedWithText(frame: Frame, showsInternal: boolean): readonly number[] {
  const hasText = (entry: EntryText) => (showsInternal ? !isPlaceholder(entry) : isWrite(entry));
  return headlineIndexes(frame)
    .filter((index) => entriesAt(frame, index).some(hasText))
    .slice(0, MAX_IMPORTANT);
}

export function covers(outer: IndexRange, inner: IndexRange): boolean {
  return outer.first <= inner.first && outer.last >= inner.last;
}

function contains({ first, last }: IndexRange, index: number): boolean {
  return first <= index && index <= last;
}

function lengthOf({ first, last }: IndexRange): number {
  return last - first + 1;
}

function overlapOf(a: IndexRange, b: IndexRange): number {
  return Math.min(a.last, b.last) - Math.max(a.first, b.first) + 1;
}

function indexesOf(range: IndexRange): number[] {
  return Array.from({ length: lengthOf(range) }, (_, at) => range.first + at);
}

/** The x after `count` columns, px from the row's left edge. A fraction reaches into the next column. */
export function boundaryAfter(count: number, { cellsAt, columns }: LogLayout): number {
  return columns.reduce((x, { width }, at) => x + width * Math.max(0, Math.min(1, count - at)), cellsAt - GAP / 2);
}

/** The x of the centre of an index's column, or of the edge beyond which that lies; px from the row's left edge. */
export function centreOf(index: number, layout: LogLayout): number {
  return boundaryAfter(index - layout.first + 0.5, layout);
}

/** Every how many indexes the axis labels columns of this width, so that labels up to `last` stay apart. */
export function labelStep({ last, font }: LogLayout, { width }: LogColumn): number {
  return [1, 2, 5].find((step) => step * width >= (String(last).length * CHAR + SPACE) * font) ?? 10;
}
