/**
 * Places the note that says how long ago the playhead's time is. It takes a corner of the stage before any other label, and its
 * size does not depend on the time, so it stands still while the playhead moves.
 */
import type { Messages } from '../../../../i18n/index.ts';
import { textWidth } from '../../../core/format/textWidth.ts';
import { maximizeButtonRect } from '../geometry/labelPlacer.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { coversMember, crownAndTextRect } from '../geometry/memberBounds.ts';
import { type Box, type Rect, rectsOverlap } from '../geometry/primitives.ts';

interface NoteSize extends Box {
  /** `full` has the time, Back to live and the sentence. `plain` has no button, and `brief` has only the time. */
  readonly form: 'full' | 'plain' | 'brief';
  readonly fontSize: number;
}

export type PlacedPastNote = NoteSize & Rect;

/** These are in em, and must match PastFrame.module.css. */
const TITLE_SIZE = 1.3;
const LINE_HEIGHT = 1.25;
const PADDING = { x: 0.6, y: 0.3 };
const BUTTON_HEIGHT = 2.35;
/** The button's padding and its distance from the time, em. */
const BUTTON_MARGINS = 1.6;
/** The note has larger type if it then takes at most this share of the stage's width. */
const ENLARGEMENT = 1.3;
const MAX_ENLARGED_SHARE = 0.4;
/** The durations with the widest texts, µs. A third digit fits into the margins. */
const WIDEST_DURATIONS = [0, 40 * 60_000_000];

/** Returns the largest form that covers no member, or undefined if there is none. A phone has the button in its playback bar. */
export function placePastNote(
  layout: StageLayout,
  messages: Messages,
  charWidth: number,
  isPhone: boolean,
): PlacedPastNote | undefined {
  const { box, members } = layout;
  const right = isPhone ? box.width : maximizeButtonRect(layout).x;
  const inCorners = (size: NoteSize): readonly PlacedPastNote[] => [
    { ...size, x: 0, y: 0 },
    { ...size, x: right - size.width, y: 0 },
    { ...size, x: 0, y: box.height - size.height },
    { ...size, x: box.width - size.width, y: box.height - size.height },
  ];
  const isFree = (rect: Rect) =>
    rect.width <= right &&
    !members.some((member) => coversMember(layout, member, rect) || rectsOverlap(crownAndTextRect(layout, member), rect));
  const enlarged = sizesOf(messages, ENLARGEMENT * layout.smallFontSize, charWidth).filter(
    ({ form, width }) => form === 'full' && width <= MAX_ENLARGED_SHARE * box.width,
  );
  return [...enlarged, ...sizesOf(messages, layout.smallFontSize, charWidth)]
    .filter(({ form }) => !isPhone || form !== 'full')
    .flatMap(inCorners)
    .find(isFree);
}

function sizesOf({ chrome }: Messages, fontSize: number, charWidth: number): readonly NoteSize[] {
  const font = { fontSize: 1, charWidth };
  const title = TITLE_SIZE * Math.max(...WIDEST_DURATIONS.map((duration) => textWidth(chrome.ago(duration), font)));
  const titleHeight = TITLE_SIZE * LINE_HEIGHT;
  const sentence = textWidth(chrome.actingBranches, font, 600);
  const button = textWidth(chrome.backToLive, font, 600) + BUTTON_MARGINS;
  const size = (form: NoteSize['form'], width: number, height: number): NoteSize => ({
    form,
    fontSize,
    width: Math.ceil((width + 2 * PADDING.x) * fontSize),
    height: Math.ceil((height + 2 * PADDING.y) * fontSize),
  });
  return [
    size('full', Math.max(title + button, sentence), BUTTON_HEIGHT + LINE_HEIGHT),
    size('plain', Math.max(title, sentence), titleHeight + LINE_HEIGHT),
    // The sentence wraps between words, so its longer line has more than half of it.
    size('plain', Math.max(title, 0.62 * sentence), titleHeight + 2 * LINE_HEIGHT),
    size('brief', title, titleHeight),
  ];
}
