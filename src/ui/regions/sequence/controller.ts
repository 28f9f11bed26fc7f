/**
 * Connects the diagram to the page's run, selection and range, outside React. It repaints only when something visible has changed.
 */

import {
  activityAt,
  adjacentSequenceId,
  exchangeAt,
  firstIdAfter,
  firstIdFrom,
  headlineSubjectOf,
  type SequenceEvent,
  type SequenceExchange,
  type SequenceIndex,
  sequenceEventAt,
  sequenceOf,
  type TimeRange,
} from '../../../view/index.ts';
import { currentStep } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { disclosedTimeline } from '../../core/disclosureContext.tsx';
import { createLatestCache } from '../../core/rendering/latestCache.ts';
import type { CanvasSize } from '../../core/rendering/prepareCanvas.ts';
import { createScrub, movePlayhead } from '../../core/run/movePlayhead.ts';
import type { Selectable } from '../../core/stores/selection.ts';
import type { FollowMode } from '../../core/stores/sequence.ts';
import { createDiagramCanvas, fontSizeOf } from './diagramCanvas.ts';
import type { GestureTarget } from './gestures.ts';
import { adjacentTarget, eventAtPoint } from './layout/layoutDiagram.ts';
import type { Diagram, DiagramHighlight, DiagramInput, DiagramLabels } from './layout/primitives.ts';
import { layoutSequence } from './layoutSequence.ts';
import { highlightOf, idOfSelectable, selectableOf } from './selection.ts';
import { contains, fitActivity, followPlayhead, panRange, rangeOf, revealTime, spanOf, wholeRun, zoomRange } from './viewport.ts';

export interface DiagramController extends GestureTarget<SequenceEvent> {
  paint(canvas: HTMLCanvasElement, size: CanvasSize, labels: DiagramLabels): void;
  /** The input and result of the latest paint. */
  painted(): { readonly input: DiagramInput; readonly diagram: Diagram } | undefined;
  selectedEvent(): SequenceEvent | undefined;
  follow(mode: FollowMode): void;
  setDetails(hasDetails: boolean): void;
}

/** The selection, resolved in one index. */
interface Resolved {
  readonly item: Selectable | undefined;
  readonly index: SequenceIndex;
  readonly count: number;
  readonly id: number | undefined;
  readonly highlight: DiagramHighlight | undefined;
}

/** A burst gets at least this many link latencies of width, which is enough for a forwarded write. */
const MIN_SPAN_IN_LATENCIES = 5;

export function createController({ arrangement, runs, selection, sequence, scheduler, tokens }: AppServices): DiagramController {
  let painted: ReturnType<DiagramController['painted']>;
  const painter = createDiagramCanvas(tokens);
  let resolved: Resolved | undefined;
  /** The event that the user chose here. Several events can stand for one item, as a call's retries do. */
  let chosen: Pick<Resolved, 'item' | 'index' | 'id'> | undefined;
  /** Following is suspended for a selected event until the journal grows beyond this length. */
  let pinnedAt: number | undefined;
  /** Finding a burst is slow under load, and the result is the same anywhere between two events. */
  const followedActivity = createLatestCache<ReturnType<typeof activityAt>>();
  const followedExchange = createLatestCache<SequenceExchange | undefined>();
  const distinctExchange = createLatestCache<SequenceExchange | undefined>();

  const run = () => runs.getState().run;
  const rangeNow = () => sequence.getState().range ?? wholeRun(run().live());
  const minSpan = () => MIN_SPAN_IN_LATENCIES * Math.max(2_000, run().scenario.latency);

  function setRange(range: TimeRange, follow: FollowMode): void {
    const state = sequence.getState();
    if (state.range?.from !== range.from || state.range.to !== range.to || state.follow !== follow) state.setRange(range, follow);
  }

  /** The plain diagram has no range to move. */
  function move(range: TimeRange, follow: FollowMode): void {
    if (sequence.getState().hasDetails) setRange(range, follow);
    scheduler.invalidate();
  }

  function resolveSelection(index: SequenceIndex): Resolved {
    const item = selection.getState().selected;
    const isSame = resolved?.item === item && resolved?.index === index;
    const isChosen = chosen?.item === item && chosen?.index === index;
    const knownId = isChosen ? chosen?.id : isSame ? resolved?.id : undefined;
    if (resolved !== undefined && isSame && knownId === resolved.id && (item === undefined || resolved.count === index.count))
      return resolved;
    const id = knownId ?? (item && idOfSelectable(index, item));
    const hasChanged = !isSame || id !== resolved?.id;
    resolved = { item, index, count: index.count, id, highlight: item && highlightOf(index, item, id) };
    if (hasChanged) reveal(index, resolved.highlight?.at, isChosen);
    return resolved;
  }

  /** An event chosen here keeps the zoom. One selected elsewhere is shown with its burst, unless it can be seen well already. */
  function reveal(index: SequenceIndex, time: number | undefined, keepsZoom: boolean): void {
    pinnedAt = time === undefined ? undefined : run().journal().length;
    if (time === undefined) return;
    const { range, follow, filter } = sequence.getState();
    const activity = activityAt(index, time, filter);
    const fitted = fitActivity(activity, time, undefined, minSpan());
    const keepsRange = range !== undefined && (keepsZoom || (contains(range, time) && spanOf(range) < 8 * spanOf(fitted)));
    setRange(revealTime(keepsRange ? range : fitted, time, run().live()), follow);
  }

  function followedRange(index: SequenceIndex): TimeRange {
    const { range, follow, filter } = sequence.getState();
    const playhead = run().playhead();
    if (range !== undefined && (follow === 'off' || pinnedAt === run().journal().length)) return range;
    if (range !== undefined && follow === 'playhead') return followPlayhead(range, playhead);
    const activity = followedActivity([index, run().recording().count, firstIdAfter(index, playhead), filter], () =>
      activityAt(index, playhead, filter),
    );
    return fitActivity(activity, playhead, range, minSpan());
  }

  /** Undefined with Details, and before the first election. It keeps its identity while it does not change. */
  function shownExchange(index: SequenceIndex, live: number, selectedId: number | undefined): SequenceExchange | undefined {
    if (sequence.getState().hasDetails) return undefined;
    const playhead = run().playhead();
    const pinnedId = pinnedAt === run().journal().length ? selectedId : undefined;
    // The headline is derived from the same frame, so its results are cached.
    const published = run().discreteFrame();
    const isWithheld = !arrangement.getState().disclosure.outcomes;
    const stepAt = currentStep(run().state(), playhead)?.at;
    const stated = [published.changeList, isWithheld, stepAt];
    return followedExchange([index, firstIdAfter(index, live), firstIdAfter(index, playhead), pinnedId, ...stated], () => {
      const selected = pinnedId === undefined ? undefined : sequenceEventAt(index, pinnedId, live);
      const headline = headlineSubjectOf(published, isWithheld);
      const exchange = exchangeAt({ index, frame: run().frame(), live, headline, stepAt }, playhead, selected);
      return distinctExchange([index, signatureOf(exchange)], () => exchange);
    });
  }

  function selectedEvent(): SequenceEvent | undefined {
    const { index, id } = resolveSelection(sequenceOf(run().recording()));
    return id === undefined ? undefined : sequenceEventAt(index, id, painted?.input.live);
  }

  function select(event: SequenceEvent | undefined): void {
    selection.getState().select(event && selectableOf(event));
    chosen = { item: selection.getState().selected, index: sequenceOf(run().recording()), id: event?.id };
    scheduler.invalidate();
  }

  function selectAdjacent(direction: 1 | -1): void {
    const index = sequenceOf(run().recording());
    const current = selectedEvent()?.id;
    const id =
      painted?.input.exchange === undefined
        ? adjacentInRange(index, current, direction)
        : adjacentTarget(painted.diagram, current, direction);
    const { live } = disclosedTimeline(run(), arrangement.getState().disclosure);
    if (id !== undefined && id < firstIdAfter(index, live)) select(sequenceEventAt(index, id));
  }

  function adjacentInRange(index: SequenceIndex, current: number | undefined, direction: 1 | -1): number | undefined {
    const { from, to } = rangeNow();
    const start = current ?? (direction === 1 ? firstIdFrom(index, from) - 1 : firstIdAfter(index, to));
    return adjacentSequenceId(index, start, direction, sequence.getState().filter);
  }

  function follow(mode: FollowMode): void {
    pinnedAt = undefined;
    move(rangeNow(), mode);
  }

  /** Details begins with what the plain diagram has shown, and follows the activity if that is still the latest. */
  function setDetails(hasDetails: boolean): void {
    const { index, exchange } = painted?.input ?? {};
    const part = exchange?.parts.findLast((each) => spanOf(each) > 0);
    if (index !== undefined && part !== undefined) {
      const range = fitActivity({ ...part, isTruncated: false, isSilent: false }, part.from, undefined, minSpan());
      const latest = activityAt(index, run().playhead(), sequence.getState().filter);
      setRange(range, latest !== undefined && latest.from > range.to ? 'off' : 'activity');
    }
    sequence.setState({ hasDetails });
    scheduler.invalidate();
  }

  function timeAt(x: number): number {
    const range = rangeNow();
    const { x: left = 0, width = 1 } = painted?.diagram.plot ?? {};
    return range.from + Math.max(0, Math.min(1, (x - left) / width)) * spanOf(range);
  }

  return {
    paint(canvas, size, labels) {
      const { width, height } = size;
      if (width === 0 || height === 0) return;
      const index = sequenceOf(run().recording());
      const { highlight, id } = resolveSelection(index);
      const { live, segments } = disclosedTimeline(run(), arrangement.getState().disclosure);
      const exchange = shownExchange(index, live, id);
      const range = exchange === undefined ? followedRange(index) : rangeOf(exchange);
      const { follow, filter } = sequence.getState();
      if (exchange === undefined) setRange(range, follow);
      const playhead = run().playhead();
      const members = run().frame().members.length;
      const pxOf = (time: number) =>
        Math.max(-1, Math.min(2 * width + 1, Math.round((2 * width * (time - range.from)) / spanOf(range))));
      const times = [range.from, range.to, pxOf(live), pxOf(playhead), firstIdAfter(index, range.to)];
      if (!painter.hasChanged([index, exchange, highlight, filter, labels, members, size, ...times])) return;

      const style = painter.styleOf(fontSizeOf(tokens, width, height / (members + 1)));
      const input: DiagramInput = {
        ...{ index, exchange, segments, range, filter, live, playhead, highlight, width, height, labels },
        ...style,
        members: segments.reduce((most, { member }) => Math.max(most, member), members),
      };
      painted = { input, diagram: layoutSequence(input) };
      painter.paint(canvas, size, painted.diagram, style);
    },
    painted: () => painted,
    plot: () => painted?.diagram.plot,
    timeAt,
    itemAt(point, reach) {
      const id = painted && eventAtPoint(painted.diagram, point, reach);
      return painted === undefined || id === undefined ? undefined : sequenceEventAt(painted.input.index, id, painted.input.live);
    },
    selectedEvent,
    selectedTime: () => selectedEvent()?.at,
    select,
    selectAdjacent,
    selectAcross(direction) {
      const current = selectedEvent();
      if (painted === undefined || current === undefined) return selectAdjacent(1);
      const { index } = painted.input;
      const { from, at } = index.columns;
      // Client lanes are negative, and stand above the members in the order of their ordinals.
      const rankOf = (id: number) => ((from[id] ?? 0) < 0 ? -1_000 - (from[id] ?? 0) : (from[id] ?? 0));
      const laneDistance = (id: number) => direction * (rankOf(id) - rankOf(current.id));
      const timeDistance = (id: number) => Math.abs((at[id] ?? 0) - current.at);
      const ids = painted.diagram.targets.map(({ id }) => id).filter((id) => laneDistance(id) > 0 && from[id] !== 0);
      const [nearest] = ids.sort((a, b) => laneDistance(a) - laneDistance(b) || timeDistance(a) - timeDistance(b));
      if (nearest !== undefined) select(sequenceEventAt(index, nearest));
    },
    zoom(factor, x) {
      const range = rangeNow();
      const playhead = run().playhead();
      const visible = [selectedEvent()?.at, playhead].find((time) => time !== undefined && contains(range, time));
      const zoomed = zoomRange(range, factor, x === undefined ? (visible ?? (range.from + range.to) / 2) : timeAt(x), run().live());
      move(zoomed, sequence.getState().follow !== 'off' && contains(zoomed, playhead) ? 'playhead' : 'off');
    },
    pan: (fraction) => move(panRange(rangeNow(), fraction, run().live()), 'off'),
    showAll: () => move(wholeRun(run().live()), 'off'),
    showLatest: () => follow('activity'),
    follow,
    setDetails,
    isFixed: () => !sequence.getState().hasDetails,
    seek(time) {
      move(rangeNow(), 'off');
      movePlayhead(run(), scheduler, time);
    },
    createScrub() {
      const before = sequence.getState().follow;
      return createScrub(run(), scheduler, () => move(rangeNow(), before));
    },
  };
}

/** Two exchanges with the same signature look the same. */
function signatureOf(exchange: SequenceExchange | undefined): string {
  if (exchange === undefined) return '';
  const { events, path, parts, phases, isUnfolding, results, earlier, outcome } = exchange;
  const fates = events.map((event) => [event.id, 'loss' in event && event.loss?.at, 'arrivesAt' in event && event.arrivesAt]);
  return JSON.stringify([fates, [...path], parts, phases, isUnfolding, results.size, earlier, outcome]);
}
