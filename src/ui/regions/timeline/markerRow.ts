/** Keeps the layout of the markers and the widths of their texts between paints, so that a move of the playhead costs neither. */
import { createLatestCache } from '../../core/rendering/latestCache.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import { PIN_WIDTH, xOf } from './geometry.ts';
import { clearOfPlayhead, layoutMarkers, type MarkerLayout, PLAYHEAD_RADIUS, placeTime } from './markerLayout.ts';
import { type Marker, visibleMarkers } from './markers.ts';
import { labelFont, timeFont } from './paintMarkers.ts';
import type { Context2D, MarkerRow, ScrubberView } from './scrubberView.ts';

/** The width cache is cleared when it exceeds this many entries. */
const MAX_CACHED_WIDTHS = 2000;

type Measurer = Pick<Context2D, 'font' | 'measureText'>;

/** Returns a function that gives the row for one paint. */
export function createMarkerRow(tokens: Tokens): (ctx: Measurer, view: ScrubberView) => MarkerRow {
  const cachedLayout = createLatestCache<MarkerLayout>();
  const widths = new Map<string, number>();

  function widthOf(ctx: Measurer, font: string, text: string): number {
    const key = `${tokens.version()} ${font} ${text}`;
    const known = widths.get(key);
    if (known !== undefined) return known;
    if (widths.size > MAX_CACHED_WIDTHS) widths.clear();
    ctx.font = font;
    const { width } = ctx.measureText(text);
    widths.set(key, width);
    return width;
  }

  return (ctx, view) => {
    const { plot, width, messages, timeline, wholeTimeline, violations } = view;
    const pins = view.pins.map((time) => ({ left: xOf(plot, time), right: xOf(plot, time) + PIN_WIDTH }));
    // While the future is withheld, each paint has a new prefix of the timeline, which its lengths identify.
    const content = [wholeTimeline, timeline.events.length, timeline.bands.length, timeline.segments.length, ...violations];
    const room = [width, plot.from, plot.to, plot.left, plot.right, ...view.pins];
    const { all, drawn } = cachedLayout([messages, tokens.version(), ...content, ...room], () => {
      // The playhead usually rests at live time, where it must hide no label.
      const right = Math.min(width, xOf(plot, wholeTimeline.live) - PLAYHEAD_RADIUS);
      const measure = (text: string, marker: Marker) => widthOf(ctx, labelFont(tokens, marker), text);
      return layoutMarkers(visibleMarkers(messages, timeline, violations, plot), plot, { right, pins, measure });
    });
    const head = xOf(plot, view.playhead);
    const timeWidth = view.timeText.length * widthOf(ctx, timeFont(tokens), '0'); // the font is monospaced
    const time = placeTime(head, timeWidth, { left: plot.left, right: width }, pins, drawn);
    return { all, drawn: clearOfPlayhead(drawn, head, time), time };
  };
}
