/**
 * The canvas behind the members, for messages and timer rings. Sends updates to the painter; `StageA11y` is its text version.
 */
import { type ReactNode, type RefObject, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Frame } from '../../../../view/index.ts';
import type { Run } from '../../../../workers/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame, usePainter, useRun, useRunState } from '../../../core/hooks.ts';
import { afterFirstPaint } from '../../../core/lazy/afterFirstPaint.ts';
import { usePixelRatio } from '../../../core/size/useCanvasSize.ts';
import type { Tokens } from '../../../core/theme/cssTokens.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { StagePlan } from '../plan/planStage.ts';
import { canvasDelta, type PaintOptions, type StageColours } from './canvasState.ts';
import { mainThreadPainter, type PainterClient, workerPainter } from './painterClient.ts';
import type { FlightLabel } from './paintLabels.ts';

interface StageCanvasProps {
  readonly className: string | undefined;
  readonly plan: StagePlan;
  /** Id of the highlighted message; 0 = none. */
  readonly highlighted: number;
  /** Receives the labels that are drawn. */
  readonly labels: RefObject<readonly FlightLabel[]>;
  /** Renders the component that supplies the labels of messages. */
  readonly children: (onLabels: (labels: readonly FlightLabel[]) => void) => ReactNode;
}

/** The painter, and the state last sent to it. */
interface SentState {
  readonly client: PainterClient;
  options?: PaintOptions;
  colours?: { readonly version: number; readonly colours: StageColours };
  frame?: Frame;
  mayPredict?: boolean;
  isPlaying?: boolean;
}

export function StageCanvas({ className, plan, highlighted, labels, children }: StageCanvasProps) {
  const { layout } = plan;
  const { barriers, shaded } = plan.partition;
  const { tokens, scheduler } = useApp();
  const canvas = useRef<HTMLCanvasElement>(null);
  const sent = useRef<SentState | undefined>(undefined);
  const worker = usePaintingWorker(canvas);
  const shown = useRun();
  const scale = usePixelRatio();
  const drawn = useDrawn();
  const mayPredict = useDisclosure().predictions;
  const paused = useFrame((frame) => frame.faults.paused, shallow);
  const sendLabels = useCallback(
    (next: readonly FlightLabel[]) => {
      labels.current = next;
      sent.current?.client.send({ labels: next });
    },
    [labels],
  );
  useLayoutEffect(() => {
    const element = canvas.current;
    if (element === null) return;
    sent.current = { client: worker === undefined ? mainThreadPainter(element) : workerPainter(worker, element) };
    sendLabels(labels.current);
    scheduler.invalidate();
  }, [worker, scheduler, labels, sendLabels]);

  function sendUpdate(run: Run): void {
    const { current } = sent;
    if (current === undefined) return;
    const { client, options: before } = current;
    // The rings depend on the disclosure, so a change of it sends the members again.
    const last = current.frame && current.mayPredict !== mayPredict ? { ...current.frame, members: [] } : current.frame;
    const version = tokens.version();
    if (current.colours?.version !== version) current.colours = { version, colours: readColours(tokens) };
    const { colours } = current.colours;
    const options: PaintOptions = { layout, barriers, colours, drawn, shaded, highlighted, paused, scale };
    const isUnchanged = shallow(options, before);
    const frame = run.drawnFrame();
    const delta = canvasDelta(last, frame, mayPredict);
    // A preview stands still, and its dropped messages are lost at exactly the playhead. A resting clock is not extrapolated.
    const { playing, previewed, factor } = run.state();
    const isPlaying = playing && previewed === undefined && factor > 0;
    if (isUnchanged && frame === last && !isPlaying && !current.isPlaying) return;
    current.isPlaying = isPlaying;
    current.options = options;
    current.frame = frame;
    current.mayPredict = mayPredict;
    client.send({
      ...(isUnchanged ? {} : { options }),
      ...(delta === undefined ? {} : { delta }),
      time: run.playhead(),
      isPlaying,
    });
  }
  usePainter(sendUpdate, worker === undefined ? 'frame' : 'second');
  // Repaints at once when members move, to stay aligned with the SVG.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the scheduler handles all other changes
  useLayoutEffect(() => sendUpdate(shown), [plan, drawn, mayPredict]);

  // Sized like the SVG, whose layout lags the container by a moment.
  const { width, height } = layout.box;
  // transferControlToOffscreen cannot be undone, so `key` replaces the element when the painter changes.
  return (
    <>
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing on it takes focus */}
      <canvas
        key={worker === undefined ? 'near' : 'far'}
        ref={canvas}
        className={className}
        style={{ width, height }}
        aria-hidden="true"
      />
      {children(sendLabels)}
    </>
  );
}

/** Starts the painter worker once the run is ready. Undefined until then, and where OffscreenCanvas is unsupported. */
function usePaintingWorker(canvas: RefObject<HTMLCanvasElement | null>): Worker | undefined {
  const { actions } = useApp();
  const [worker, setWorker] = useState<Worker | undefined>(undefined);
  const isReady = useRunState((state) => state.phase === 'ready');
  const wanted = useRef(false);
  wanted.current ||= isReady && typeof Worker !== 'undefined';
  const isWanted = wanted.current; // the worker outlives a failed or restarted run
  useEffect(() => {
    if (!isWanted || canvas.current === null || !('transferControlToOffscreen' in canvas.current)) return;
    let end: (() => void) | undefined;
    let isDisposed = false;
    const loaded = afterFirstPaint().then(() => import('./startPainter.ts'));
    loaded.then(
      ({ startPainter }) => {
        if (!isDisposed) end = startPainter(setWorker, actions.reportChunkError);
      },
      () => undefined, // the main thread keeps drawing
    );
    return () => {
      isDisposed = true;
      end?.();
    };
  }, [isWanted, canvas, actions]);
  return worker;
}

const HUES = 8;

function readColours(tokens: Tokens): StageColours {
  return {
    hues: Array.from({ length: HUES + 1 }, (_, hue) => tokens.termColour(hue)),
    fills: Array.from({ length: HUES + 1 }, (_, hue) => tokens.termFill(hue)),
    foreground: tokens.text('--text'),
    foreground2: tokens.text('--text-2'),
    onFill: tokens.text('--on-fill'),
    background: tokens.text('--page'),
    stage: tokens.text('--stage'),
    shaded: tokens.text('--shaded'),
    fault: tokens.text('--fault'),
    rule: tokens.text('--border'),
    rule2: tokens.text('--border-2'),
    ui: tokens.text('--font-ui'),
    mono: tokens.text('--font-mono'),
  };
}
