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
import { isViewShown } from '../../core/arrangement/arrange.ts';
import { isComponentLoading } from '../../core/lazy/lazyComponent.tsx';
import { hasPendingQuery } from '../../core/playhead/useHistoryQuery.ts';
import type { PageState } from '../../core/stores/pageState.ts';
import { createSettings } from '../../core/stores/settings.ts';
import { applyFontWidth, applyLanguage, applyTheme } from '../../core/theme/applyTheme.ts';
import { fixScale } from '../../core/theme/windowSize.ts';
import { type CaptureContext, captureDom } from './captureDom.ts';
import styles from './ExportLayout.module.css';
import { ExportLayout, type ImageLayout, viewportSize } from './ExportLayout.tsx';
import { copyFonts, copyStyles, type FrameWindow } from './frameStyles.ts';

export type ImageTheme = 'light' | 'dark' | 'black';

interface OffscreenFrameProps {
  /** A frozen run (see `freezeRun`). */
  readonly run: Run;
  /** The page's state when the run was frozen. */
  readonly shown: Pick<PageState, 'followedKey' | 'lessonView' | 'lessonStop' | 'showsProgress'>;
  readonly layout: ImageLayout;
  /** The log's indexes, in the layouts that have a log. */
  readonly range: IndexRange;
  readonly theme: ImageTheme;
  readonly language: Language;
  /** Gets undefined if the capture failed. */
  readonly onCaptured: (displayList: DisplayList | undefined) => void;
}

interface PreparedFrame extends CaptureContext {
  readonly app: AppServices;
  readonly view: FrameWindow;
}

/** The image shows the same leader's markers as the page. An old leader's are shown only while it is selected. */
function copyProgressMarkers(page: AppServices, image: AppServices, run: Run): void {
  const { selected } = page.selection.getState();
  const frame = run.frame();
  if (selected?.type === 'member' && markedLeader(frame, selected.member) !== highestTermLeader(frame))
    image.selection.getState().select(selected);
}

/** The image shows the same member's store and the same request as the page. */
function copyStoreChoices(page: AppServices, image: AppServices): void {
  const { storeMember, revision, selected } = page.arrangement.getState();
  image.arrangement.dispatch({ type: 'set', storeMember, revision });
  if (selected?.type !== 'member') image.selection.getState().select(selected);
}

/**
 * Animation frames to wait before capturing, after any lazy component or query has loaded, so that components can measure their
 * layout and redraw.
 */
const SETTLE_FRAMES = 4;

/** Captures one image per mount. Change its React `key` to capture another. */
export function OffscreenFrame({ run, shown, layout, range, theme, language, onCaptured }: OffscreenFrameProps) {
  const page = useApp();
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

  const prepare = async () => {
    const view = frame.current?.contentWindow as FrameWindow | null | undefined; // same globals as this window
    if (view == null) return;
    const root = view.document.documentElement;
    fixScale(root);
    await Promise.all([copyStyles(view), copyFonts(view)]);
    // Disable transitions, so that the image shows the final state.
    for (const name of ['ui', 'cut', 'panel', 'wall', 'hint']) root.style.setProperty(`--dur-${name}`, '0ms');
    const messageLabels = page.settings.getState().showsMessageLabels;
    const settings = createSettings(undefined, { theme, language, messageLabels, visits: 9, chipsDone: ['cut', 'split'] });
    const app = createAppServices(root, settings, run, () => run);
    const { followedKey, lessonView, lessonStop, showsProgress } = shown;
    app.pageState.setState({ followedKey, lessonView, lessonStop, showsProgress });
    if (layout === 'stop' && isViewShown(page.arrangement.getState(), 'store'))
      app.arrangement.dispatch({ type: 'set', view: 'store' });
    if (layout === 'whole' && isViewShown(page.arrangement.getState(), 'timeline'))
      app.arrangement.dispatch({ type: 'set', view: 'timeline' });
    if (showsProgress) copyProgressMarkers(page, app, run);
    if (layout === 'store') copyStoreChoices(page, app);
    applyLanguage(root, language);
    applyTheme(root, settings.getState(), app.tokens);
    applyFontWidth(root, app.tokens);
    setPrepared({ ...recordCanvases(view), app, view });
  };
  const failIfMounted = () => {
    if (frame.current !== null) onCaptured(undefined);
  };
  return (
    <>
      <iframe
        ref={frame}
        className={styles.viewport}
        {...viewportSize(run.frame(), messages, layout, range)}
        // The Trusted Types policy approves exactly this text.
        srcDoc="<!doctype html>"
        title="picture"
        tabIndex={-1}
        aria-hidden="true"
        onLoad={() => void prepare().catch(failIfMounted)}
      />
      {prepared !== undefined &&
        createPortal(
          <AppProvider app={prepared.app}>
            <ExportLayout layout={layout} range={range} />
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

async function capture({ app, view, ...context }: PreparedFrame): Promise<DisplayList> {
  // A lazy component adds its style sheet to the page when it loads.
  do await settle(app.runs.getState().run);
  while (await copyStyles(view));
  const { body } = view.document;
  const scene = body.firstElementChild;
  if (scene === null) throw new Error('the iframe is empty');
  const { width, height } = scene.getBoundingClientRect();
  const background = parseColour(getComputedStyle(scene).backgroundColor) ?? { hex: '#ffffff', alpha: 1 };
  const title = body.querySelector('h2')?.textContent ?? '';
  return { width, height, background, title, parts: captureDom(scene, context) };
}

function recordCanvases(view: FrameWindow): CaptureContext {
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
