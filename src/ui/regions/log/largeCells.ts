/**
 * Sizes the cells of a run that starts from given logs. The sizes follow from the box and from the length of those logs, so they
 * stay the same while the run plays.
 */
import { clamp } from '../../../base/index.ts';
import { CELL_PADDING, CHAR, COMMIT_COLUMN, GAP, minPitch } from './columnWidths.ts';
import { ENLARGEMENTS, type LogBox, type LogCellSize } from './layout.ts';

/** The entries that can follow the longest given log before the first one leaves the view. */
const SPARE_ENTRIES = 3;
/** The column of discarded entries is at most about this wide; em. */
const DISCARDED_WIDTH = 7;
/** The row of indexes, and the count of replicas with the legend below the rows; em. */
const AXIS_HEIGHT = 1.4;
const FOOTER_HEIGHT = 2.8;
/** The padding of the box, and room for one wall; px. */
const RESERVED_HEIGHT = 14;
/** The lowest row, and the lowest gap that holds a marker; em. */
const MIN_ROW_HEIGHT = 1.3;
const MIN_GAP = 1.2;
/** A cell's longer side is at most this many times its shorter one. */
const MAX_ASPECT = 1.3;
/** The largest sizes of names and indexes, of a term, and of the gap between rows, as shares of a cell's shorter side. */
const SHARES = { font: 0.36, term: 0.68, gap: 0.7 };

export interface CellRoom extends LogBox {
  /** px; infinite in a page that scrolls. */
  readonly height: number;
  /** The side of the largest cell, px. */
  readonly maxCell: number;
}

interface GivenLogs {
  /** Of the longest one. */
  readonly length: number;
  readonly rowCount: number;
  /** The highest term, whose digits must fit a cell. */
  readonly term: number;
  /** The rows have gaps for a step's marks, and a footer. */
  readonly hasGaps: boolean;
}

/** All in px. */
export interface LargeCells extends LogCellSize {
  /** Of names, indexes and commands. */
  readonly font: number;
  readonly rowHeight: number;
  readonly rowGap: number;
}

/** The texts beside the cells are enlarged as far as they stay small in comparison. */
export function fitLargeCells(room: CellRoom, logs: GivenLogs): LargeCells {
  const enlarged = ENLARGEMENTS.map((factor) => cellsWith(Math.round(room.font * factor), room, logs));
  const fitting = enlarged.find(({ font, pitch, rowHeight }) => font <= SHARES.font * Math.min(pitch, rowHeight));
  return fitting ?? cellsWith(room.font, room, logs);
}

function cellsWith(font: number, { width, height, label, maxCell }: CellRoom, logs: GivenLogs): LargeCells {
  const { length, rowCount, term, hasGaps } = logs;
  const rowWidth = width - (label + COMMIT_COLUMN) * font;
  // The first leader's no-op must fit beside the entries that it makes a follower discard.
  const columnRoom = Math.min(rowWidth / (length + SPARE_ENTRIES), (rowWidth - DISCARDED_WIDTH * font) / (length + 1));
  const rowRoom = (height - (AXIS_HEIGHT + (hasGaps ? FOOTER_HEIGHT : 0)) * font - RESERVED_HEIGHT) / rowCount;
  const minGap = hasGaps ? MIN_GAP * font : GAP;
  const widest = Math.max(minPitch(font, 1) - GAP, Math.min(maxCell, columnRoom - GAP));
  const highest = Math.max(MIN_ROW_HEIGHT * font, Math.min(maxCell, rowRoom - minGap));
  const cellWidth = Math.floor(Math.min(widest, MAX_ASPECT * highest));
  const rowHeight = Math.floor(Math.min(highest, MAX_ASPECT * widest));
  const side = Math.min(cellWidth, rowHeight);
  const widestTerm = (cellWidth - 2 * CELL_PADDING) / (String(term).length * CHAR);
  const maxGap = hasGaps && Number.isFinite(height) ? Math.max(minGap, SHARES.gap * side) : minGap;
  return {
    font,
    pitch: cellWidth + GAP,
    termFont: Math.max(font, Math.floor(Math.min(SHARES.term * side, maxCell / 2, widestTerm))),
    rowHeight,
    rowGap: Math.floor(clamp(rowRoom - rowHeight, minGap, maxGap)),
  };
}
