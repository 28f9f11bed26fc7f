/**
 * Connects the client history to the page's run and selection, outside React. It repaints only when something visible has changed.
 */

import {
  findRequest,
  fittingZoom,
  type HistoryBar,
  type HistoryChart,
  type HistoryOperation,
  type HistoryViewport,
  panViewport,
  RETURN_OFFSET,
  revealPositions,
  sequenceOf,
  type ViewportBounds,
  visiblePart,
  zoomViewport,
} from '../../../view/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { CanvasSize } from '../../core/rendering/prepareCanvas.ts';
import { createScrub, movePlayhead } from '../../core/run/movePlayhead.ts';
import { markedCallOf } from '../../core/stores/selection.ts';
import { createDiagramCanvas, fontSizeOf } from '../sequence/diagramCanvas.ts';
import type { GestureTarget } from '../sequence/gestures.ts';
import type { HistoryTexts } from './historyTexts.ts';
import { barAtPoint, fitChart, type HistoryInput, type HistoryScene, historyPlot, layoutHistory } from './layoutHistory.ts';

/** The operations to draw: a page of the history, or only those of a violation. */
export interface ShownHistory extends Pick<HistoryInput, 'hasEarlier' | 'hasLater' | 'conflicting'> {
  readonly operations: readonly HistoryOperation[];
  /** The time up to which they are known. */
  readonly until: number;
  readonly isOnlyConflict: boolean;
}

interface HistoryController extends GestureTarget<HistoryOperation> {
  paint(canvas: HTMLCanvasElement, size: CanvasSize, shown: ShownHistory, texts: HistoryTexts): void;
  /** The time around which operations should be loaded; undefined while the view follows the playhead. */
  centre(): number | undefined;
}

interface Painted {
  readonly shown: ShownHistory;
  readonly input: HistoryInput;
  readonly bounds: ViewportBounds;
  readonly scene: HistoryScene;
}

const FOLLOWING: HistoryViewport = { zoom: 1, centre: undefined };
/** In ems: the room for the arrow from one operation of a violation to the next. */
const CONFLICT_STEP = 3;

export function createHistoryController({ runs, selection, scheduler, tokens }: AppServices): HistoryController {
  const painter = createDiagramCanvas(tokens);
  let viewport = FOLLOWING;
  let painted: Painted | undefined;
  /** The selected call that has been scrolled into view. */
  let revealed: number | undefined;
  /** The view stands still for a selected operation until the journal grows beyond this length. */
  let pinnedAt: number | undefined;

  const run = () => runs.getState().run;
  const barOf = (chart: HistoryChart | undefined, call: number | undefined) =>
    chart?.bars.find(({ operation }) => operation.call === call);
  const selectedBar = () => barOf(painted?.input.chart, selectedCall());
  const partOf = (bounds: ViewportBounds) => visiblePart(viewport, bounds, run().playhead() + RETURN_OFFSET);

  function selectedCall(): number | undefined {
    return markedCallOf(selection.getState());
  }

  function move(next: HistoryViewport): void {
    viewport = next;
    pinnedAt = undefined;
    scheduler.invalidate();
  }

  function pan(fraction: number): void {
    if (painted !== undefined) move(panViewport(viewport, painted.bounds, partOf(painted.bounds), fraction));
  }

  /** Scrolls to a newly selected operation. If it is not loaded, its time becomes the centre, which loads it. */
  function revealSelection(chart: HistoryChart, bounds: ViewportBounds): void {
    const call = selectedCall();
    if (pinnedAt !== undefined && (call === undefined || pinnedAt !== run().journal().length))
      move({ ...viewport, centre: undefined });
    // The inspector that a click opens makes the view narrower.
    if (call === revealed && bounds.width === painted?.bounds.width) return;
    revealed = call;
    if (call === undefined) return;
    const bar = barOf(chart, call);
    const before = viewport;
    if (bar !== undefined) viewport = revealPositions(viewport, bounds, partOf(bounds), bar.from, bar.to);
    else if (bounds.hasEarlier || bounds.hasLater)
      viewport = { ...viewport, centre: findRequest(sequenceOf(run().recording()), call)?.at ?? viewport.centre };
    if (before.centre === undefined && viewport.centre !== undefined) pinnedAt = run().journal().length;
  }

  function positionAt(x: number): number {
    if (painted === undefined) return 0;
    const { plot } = painted.scene;
    const { left, width } = partOf(painted.bounds);
    return left + Math.max(0, Math.min(1, (x - plot.x) / plot.width)) * width;
  }

  function select(operation: HistoryOperation | undefined): void {
    selection.getState().select(operation && { type: 'call', call: operation.call });
  }

  function selectAdjacent(direction: 1 | -1): void {
    if (painted === undefined) return;
    const { bars } = painted.input.chart;
    const current = selectedBar();
    const next = current ? bars[bars.indexOf(current) + direction] : painted.scene.placed.at(direction === 1 ? 0 : -1)?.bar;
    if (next !== undefined) select(next.operation);
    else pan(direction / 2);
  }

  return {
    paint(canvas, size, shown, texts) {
      const { width, height } = size;
      if (width === 0 || height === 0) return;
      const { operations, until, isOnlyConflict, hasEarlier, hasLater } = shown;
      const clients = new Set(operations.map(({ client }) => client));
      const style = painter.styleOf(fontSizeOf(tokens, width, height / (Math.max(2, clients.size) + 1)));
      const isCurrent =
        painted?.shown === shown &&
        painted.input.texts === texts &&
        painted.input.measure === style.measure &&
        painted.input.height === height;
      const chart =
        isCurrent && painted !== undefined
          ? painted.input.chart
          : fitChart(operations, { ...style, texts, height, live: until }, isOnlyConflict ? CONFLICT_STEP : undefined);
      const playhead = isOnlyConflict ? undefined : Math.min(until, run().playhead());
      const base = {
        ...{ ...shown, ...style, chart, width, height, texts, playhead },
        ...{ live: until, selected: selectedCall(), pointColour: tokens.text('--focus') },
      };
      const bounds = { scale: chart.scale, width: historyPlot(base).width / style.fontSize, hasEarlier, hasLater };
      if (painted !== undefined && painted.shown.isOnlyConflict !== isOnlyConflict) {
        viewport = FOLLOWING;
        pinnedAt = undefined;
        revealed = undefined;
      }
      if (isOnlyConflict && viewport === FOLLOWING) viewport = { ...FOLLOWING, zoom: fittingZoom(bounds) };
      if (operations.length > 0) revealSelection(chart, bounds);
      const part = partOf(bounds);
      if (!painter.hasChanged([chart, part.left, part.width, playhead, base.selected, size])) return;
      const input = { ...base, part };
      painted = { shown, input, bounds, scene: layoutHistory(input) };
      painter.paint(canvas, size, painted.scene, style);
    },
    centre: () => viewport.centre,
    plot: () => painted?.scene.plot,
    timeAt: (x) => Math.floor(painted?.bounds.scale.timeAt(positionAt(x)) ?? 0),
    itemAt: (point, reach) => painted && barAtPoint(painted.scene, point, reach)?.operation,
    selectedTime: () => selectedBar()?.operation.called,
    select,
    selectAdjacent,
    selectAcross(direction) {
      const current = selectedBar();
      if (painted === undefined || current === undefined) return selectAdjacent(1);
      const laneDistance = ({ operation }: HistoryBar) => direction * (operation.client - current.operation.client);
      const distance = ({ from }: HistoryBar) => Math.abs(from - current.from);
      const [nearest] = painted.input.chart.bars
        .filter((bar) => laneDistance(bar) > 0)
        .sort((a, b) => laneDistance(a) - laneDistance(b) || distance(a) - distance(b));
      if (nearest !== undefined) select(nearest.operation);
    },
    zoom(factor, x) {
      if (painted === undefined) return;
      // A view that follows the playhead keeps doing so, unless the pointer names another place.
      const pivot = x !== undefined ? positionAt(x) : viewport.centre === undefined ? undefined : selectedBar()?.from;
      move(zoomViewport(viewport, painted.bounds, partOf(painted.bounds), factor, pivot));
    },
    pan,
    showAll: () => painted && move({ ...viewport, zoom: fittingZoom(painted.bounds) }),
    showLatest: () => move(FOLLOWING),
    seek(time) {
      pan(0);
      movePlayhead(run(), scheduler, time);
    },
    createScrub() {
      const before = viewport;
      return createScrub(run(), scheduler, () => move(before));
    },
  };
}
