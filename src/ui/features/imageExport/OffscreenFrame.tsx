/**
 * Renders a frozen run with the page's own components in a hidden iframe, which has the image's size and theme, and captures the
 * result as a display list. Canvases in the iframe record their drawing calls instead of painting.
 */
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Language } from '../../../i18n/index.ts';
import { highestTermLeader, type IndexRange, markedLeader } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { type CanvasRecorder, createCanvasRecorder } from '../../components/image/canvasRecorder.ts';
import { type DisplayList, parseColour } from '../../components/image/displayList.ts';
import { AppProvider, type AppServices, createAppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { WEB_FONTS } from '../../core/fonts/webFonts.ts';
import { isComponentLoading } from '../../core/lazy/lazyComponent.tsx';
import { createSettings } from '../../core/stores/settings.ts';
import { applyFontWidth, applyLanguage, applyTheme } from '../../core/theme/applyTheme.ts';
import { type CaptureContext, captureDom } from './captureDom.ts';
import styles from './ExportLayout.module.css';
import { ExportLayout, type ImageLayout, viewportSize } from './ExportLayout.tsx';

export type ImageTheme = 'light' | 'dark' | 'black';

interface OffscreenFrameProps {
  /** A frozen run (see `freezeRun`). */
  readonly run: Run;
  readonly layout: ImageLayout;
  /** The log's indexes, in the layouts that have a log. */
  readonly range: IndexRange;
  readonly theme: ImageTheme;
  readonly language: Language;
  readonly onCaptured: (displayList: DisplayList) => void;
}

interface PreparedFrame extends CaptureContext {
  readonly app: AppServices;
  readonly body: HTMLElement;
}

/** The image shows the same leader's markers as the page. An old leader's are shown only while it is selected. */
function copyProgressMarkers(page: AppServices, image: AppServices, run: Run): void {
  if (!page.workbench.getState().showsProgress) return;
  image.workbench.getState().setShowsProgress(true);
  const { selected } = page.selection.getState();
  const frame = run.frame();
  if (selected?.type === 'member' && markedLeader(frame, selected.member) !== highestTermLeader(frame))
    image.selection.getState().select(selected);
}

/** Animation frames to wait before capturing, after any lazy component has loaded, so that components can measure their layout and redraw. */
const SETTLE_FRAMES = 4;

/** Captures one image per mount. Change its React `key` to capture another. */
export function OffscreenFrame({ run, layout, range, theme, language, onCaptured }: OffscreenFrameProps) {
  const page = useApp();
  const messages = useMessages();
  const frame = useRef<HTMLIFrameElement>(null);
  const [prepared, setPrepared] = useState<PreparedFrame>();
  const onCapture = useRef(onCaptured);

  useEffect(() => {
    if (prepared === undefined) return;
    let isCurrent = true;
    void settle().then(() => {
      if (isCurrent) onCapture.current(capture(prepared));
    });
    return () => {
      isCurrent = false;
      prepared.app.scheduler.attach(undefined);
    };
  }, [prepared]);

  const prepare = async () => {
    const view = frame.current?.contentWindow as (Window & typeof globalThis) | null | undefined; // same globals as this window
    if (view == null) return;
    const root = view.document.documentElement;
    await copyStyles(view);
    const messageLabels = page.settings.getState().showsMessageLabels;
    const settings = createSettings(undefined, { theme, language, messageLabels, visits: 9, chipsDone: ['cut', 'split'] });
    const app = createAppServices(root, settings, run, () => run);
    copyProgressMarkers(page, app, run);
    applyLanguage(root, language);
    applyTheme(root, settings.getState(), app.tokens);
    applyFontWidth(root, app.tokens);
    setPrepared({ ...recordCanvases(view), app, body: view.document.body });
  };
  return (
    <>
      <iframe
        ref={frame}
        className={styles.viewport}
        {...viewportSize(run.frame(), messages, layout, range)}
        srcDoc="<!doctype html><html><body></body></html>"
        title="picture"
        tabIndex={-1}
        aria-hidden="true"
        onLoad={() => void prepare()}
      />
      {prepared !== undefined &&
        createPortal(
          <AppProvider app={prepared.app}>
            <ExportLayout layout={layout} range={range} />
          </AppProvider>,
          prepared.body,
        )}
    </>
  );
}

async function settle(): Promise<void> {
  for (let i = 0; i < SETTLE_FRAMES; i = isComponentLoading() ? 0 : i + 1)
    await new Promise((resolve) => requestAnimationFrame(resolve));
}

function capture({ body, ...context }: PreparedFrame): DisplayList {
  const scene = body.firstElementChild;
  if (scene === null) throw new Error('nothing stands in the room');
  const { width, height } = scene.getBoundingClientRect();
  const background = parseColour(getComputedStyle(scene).backgroundColor) ?? { hex: '#ffffff', alpha: 1 };
  const title = body.querySelector('h2')?.textContent ?? '';
  return { width, height, background, title, parts: captureDom(scene, context) };
}

/** Copies the page's style sheets and fonts into the iframe. System fonts are used if a font fails to load. */
async function copyStyles(view: Window & typeof globalThis): Promise<void> {
  const frameDocument = view.document;
  const sheets = [...document.querySelectorAll('link[rel="stylesheet"], style')].map((sheet) => {
    const copy = frameDocument.importNode(sheet, true);
    if (!(sheet instanceof HTMLLinkElement)) return frameDocument.head.append(copy);
    // Use the URL as resolved against the page. The cast holds because `copy` is a clone of a link element.
    (copy as HTMLLinkElement).href = sheet.href;
    const loaded = new Promise((resolve) => {
      copy.addEventListener('load', resolve);
      copy.addEventListener('error', resolve);
    });
    frameDocument.head.append(copy);
    return loaded;
  });
  const fonts = WEB_FONTS.map(async ({ family, url, weight }) => {
    const face = new view.FontFace(family, `url("${url}")`, { weight });
    frameDocument.fonts.add(await face.load());
  });
  await Promise.allSettled([...sheets, ...fonts]);
  // Disable transitions, so that the image shows the final state.
  for (const name of ['ui', 'cut', 'panel', 'wall', 'hint'])
    frameDocument.documentElement.style.setProperty(`--dur-${name}`, '0ms');
}

function recordCanvases(view: Window & typeof globalThis): CaptureContext {
  const recorders = new WeakMap<Element, CanvasRecorder>();
  const { prototype } = view.HTMLCanvasElement;
  const measure = view.document.createElement('canvas').getContext('2d');
  if (measure === null) throw new Error('a canvas can measure letters');
  // Keeps the stage from handing its canvas to a worker, where it could not be recorded.
  Reflect.deleteProperty(prototype, 'transferControlToOffscreen');
  prototype.getContext = function getContext(this: HTMLCanvasElement) {
    const recorder = recorders.get(this) ?? createCanvasRecorder(measure);
    recorders.set(this, recorder);
    return recorder.context;
  } as unknown as typeof prototype.getContext; // the rendered components only request the 2D context
  return { recorders, measure };
}
