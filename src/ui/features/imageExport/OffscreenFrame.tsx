/**
 * Renders a frozen run with the page's own components in a hidden iframe, which has the image's size and theme, and captures the
 * result as a display list. Canvases in the iframe record their drawing calls instead of painting.
 */
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Language } from '../../../i18n/index.ts';
import type { Run } from '../../../workers/index.ts';
import { type CanvasRecorder, createCanvasRecorder } from '../../components/image/canvasRecorder.ts';
import { type DisplayList, parseColour } from '../../components/image/displayList.ts';
import { AppProvider, type AppServices, useApp, useMessages } from '../../core/appContext.tsx';
import type { Arrangement } from '../../core/arrangement/arrange.ts';
import { isComponentLoading } from '../../core/lazy/lazyComponent.tsx';
import { hasPendingQuery } from '../../core/playhead/useHistoryQuery.ts';
import { createSettings } from '../../core/stores/settings.ts';
import { applyFontWidth, applyLanguage, applyTheme } from '../../core/theme/applyTheme.ts';
import { fixScale } from '../../core/theme/windowSize.ts';
import { type CaptureContext, captureDom } from './captureDom.ts';
import styles from './ExportLayout.module.css';
import { ExportLayout } from './ExportLayout.tsx';
import { copyFonts, copyStyles, type FrameWindow } from './frameStyles.ts';
import { createImageApp, type FrozenPage } from './freezePage.ts';
import { type ImageLayout, LAYOUTS } from './imageArrangement.ts';
import { enlargeIfCut, imageSizeOf, resizeForLog } from './imageSize.ts';
import { logWidth } from './logRange.ts';

export type ImageTheme = 'light' | 'dark' | 'black';

interface OffscreenFrameProps {
  readonly page: FrozenPage;
  readonly layout: ImageLayout;
  readonly arranged: Arrangement;
  readonly theme: ImageTheme;
  readonly language: Language;
  /** Gets undefined if the capture failed. */
  readonly onCaptured: (displayList: DisplayList | undefined) => void;
}

interface PreparedFrame extends CaptureContext {
  readonly app: AppServices;
  readonly view: FrameWindow;
  readonly iframe: HTMLIFrameElement;
}

/**
 * Animation frames to wait before capturing, after any lazy component or query has loaded, so that components can measure their
 * layout and redraw.
 */
const SETTLE_FRAMES = 4;

/** Captures one image per mount. Change its React `key` to capture another. */
export function OffscreenFrame({ page, layout, arranged, theme, language, onCaptured }: OffscreenFrameProps) {
  const { showsMessageLabels: messageLabels, isPresentationMode: hall } = useApp().settings.getState();
  const messages = useMessages();
  const frame = useRef<HTMLIFrameElement>(null);
  const [prepared, setPrepared] = useState<PreparedFrame>();
  const onCapture = useRef(onCaptured);

  useEffect(() => {
    if (prepared === undefined) return;
    let isCurrent = true;
    void capture(prepared)
      .catch(() => undefined)
      .then((displayList) => {
        if (isCurrent) onCapture.current(displayList);
      });
    return () => {
      isCurrent = false;
      prepared.app.scheduler.attach(undefined);
    };
  }, [prepared]);

  const prepare = async (iframe: HTMLIFrameElement) => {
    const view = iframe.contentWindow as FrameWindow | null; // same globals as this window
    if (view === null) return;
    const root = view.document.documentElement;
    fixScale(root);
    await Promise.all([copyStyles(view), copyFonts(view)]);
    // Disable transitions, so that the image shows the final state.
    for (const name of ['ui', 'cut', 'panel', 'wall', 'hint']) root.style.setProperty(`--dur-${name}`, '0ms');
    const settings = createSettings(undefined, { theme, language, messageLabels, hall, visits: 9, chipsDone: ['cut', 'split'] });
    const app = createImageApp(page, arranged, root, settings);
    applyLanguage(root, language);
    applyTheme(root, settings.getState(), app.tokens);
    applyFontWidth(root, app.tokens);
    if (arranged.logRange !== undefined)
      resizeForLog(iframe, root, layout, logWidth(page.run.frame(), messages, app.tokens.px('--fs-0'), arranged.logRange));
    setPrepared({ ...recordCanvases(view), app, view, iframe });
  };
  const failIfMounted = () => {
    if (frame.current !== null) onCaptured(undefined);
  };
  return (
    <>
      <iframe
        ref={frame}
        className={styles.viewport}
        {...LAYOUTS[layout].size}
        // The Trusted Types policy approves exactly this text.
        srcDoc="<!doctype html>"
        title="picture"
        tabIndex={-1}
        aria-hidden="true"
        onLoad={(event) => void prepare(event.currentTarget).catch(failIfMounted)}
      />
      {prepared !== undefined &&
        createPortal(
          <AppProvider app={prepared.app}>
            <ExportLayout layout={layout} />
          </AppProvider>,
          prepared.view.document.body,
        )}
    </>
  );
}

async function settle(run: Run): Promise<void> {
  for (let i = 0; i < SETTLE_FRAMES; i = isComponentLoading() || hasPendingQuery(run) ? 0 : i + 1)
    await new Promise((resolve) => requestAnimationFrame(resolve));
}

async function capture({ app, view, iframe, ...context }: PreparedFrame): Promise<DisplayList> {
  // A lazy component adds its style sheet to the page when it loads.
  do await settle(app.runs.getState().run);
  while ((await copyStyles(view)) || enlargeIfCut(iframe));
  const { body } = view.document;
  const scene = body.firstElementChild;
  if (scene === null) throw new Error('the iframe is empty');
  const { width, height } = imageSizeOf(scene);
  const background = parseColour(getComputedStyle(scene).backgroundColor) ?? { hex: '#ffffff', alpha: 1 };
  const title = body.querySelector('h2')?.textContent ?? '';
  return { width, height, background, title, parts: captureDom(scene, context) };
}

function recordCanvases(view: FrameWindow): CaptureContext {
  const recorders = new WeakMap<Element, CanvasRecorder>();
  const { prototype } = view.HTMLCanvasElement;
  const measure = view.document.createElement('canvas').getContext('2d');
  if (measure === null) throw new Error('a canvas can measure letters');
  measure.textRendering = 'geometricPrecision';
  // Keeps the stage from handing its canvas to a worker, where it could not be recorded.
  Reflect.deleteProperty(prototype, 'transferControlToOffscreen');
  prototype.getContext = function getContext(this: HTMLCanvasElement) {
    const recorder = recorders.get(this) ?? createCanvasRecorder(measure);
    recorders.set(this, recorder);
    return recorder.context;
  } as unknown as typeof prototype.getContext; // the rendered components only request the 2D context
  return { recorders, measure };
}
