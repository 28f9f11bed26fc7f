/** The image export dialog: previews the current state as an image for a slide, then saves it as PNG or SVG, or copies it. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { FrameDownloadNote } from '../../components/FrameDownloadNote.tsx';
import type { DisplayList } from '../../components/image/displayList.ts';
import { type ImageType, toImageFile } from '../../components/image/imageFile.ts';
import { rasterize } from '../../components/image/png.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { isViewShown } from '../../core/arrangement/arrange.ts';
import { downloadBlob } from '../../core/files/downloadFile.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { useLanguage } from '../../core/hooks.ts';
import { usePixelRatio, useRestoredContexts } from '../../core/size/useCanvasSize.ts';
import { freezePage } from './freezePage.ts';
import styles from './ImageExportDialog.module.css';
import { arrangeImage, IMAGE_LAYOUTS, type ImageLayout } from './imageArrangement.ts';
import { lastExportable, MAX_INDEXES, parseRange } from './logRange.ts';
import { type ImageTheme, OffscreenFrame } from './OffscreenFrame.tsx';
import { RangeFields, type RangeText } from './RangeFields.tsx';

const THEMES: readonly ImageTheme[] = ['light', 'dark', 'black'];
/** Image widths in px: for a projector, a high-resolution screen, and print. */
const WIDTHS = [1920, 2560, 3840] as const;

export function ImageExportDialog() {
  const allMessages = useMessages();
  const messages = allMessages.imageExport;
  const title = allMessages.persistence.exportImage;
  const app = useApp();
  const [page] = useState(() => freezePage(app));
  const { lessonStop, showsProgress } = page.pageState;
  const language = useLanguage();
  const pageLayout = isViewShown(app.arrangement.getState(), 'store') ? 'store' : 'whole';
  const [layout, setLayout] = useState<ImageLayout>(lessonStop ? 'stop' : pageLayout);
  const [theme, setTheme] = useState<ImageTheme>(() => themeOf(document.documentElement));
  const [outputWidth, setOutputWidth] = useState<number>(WIDTHS[0]);
  const [captured, setCaptured] = useState<{ readonly options: string; readonly displayList: DisplayList | undefined }>();
  const displayList = captured?.displayList;
  const [typedRange, setTypedRange] = useState<RangeText>({ from: '', to: '' });
  const { view, drawn } = arrangeImage(page, layout);
  const hasLog = layout === 'log' || (layout === 'whole' && view === 'log' && drawn.log === true);
  const newest = lastExportable(page.run.frame(), showsProgress);
  const hasRange = hasLog && typedRange.from + typedRange.to !== '';
  const range = hasRange ? parseRange(typedRange.from, typedRange.to, newest) : undefined;
  const rangeErrors = {
    outside: messages.range.outside(newest),
    reversed: messages.range.reversed,
    tooMany: messages.range.tooMany(MAX_INDEXES),
  };
  const isValid = typeof range !== 'string';
  const options = JSON.stringify([layout, range, theme, language]);
  const close = () => app.overlay.getState().close('imageExport');
  const heightAt = (width: number) => Math.round(displayList === undefined ? 0 : (displayList.height / displayList.width) * width);
  return (
    <Dialog title={title} size="page" onClose={close}>
      {captured !== undefined && displayList === undefined ? (
        <p className={styles.error} role="alert">
          {messages.notCaptured}
        </p>
      ) : (
        <Preview displayList={displayList} />
      )}
      {isValid && (
        <OffscreenFrame
          key={options}
          page={page}
          layout={layout}
          arranged={arrangeImage(page, layout, range)}
          theme={theme}
          language={language}
          onCaptured={(displayList) => setCaptured({ options, displayList })}
        />
      )}
      <div className={styles.choices}>
        <RadioGroup
          legend={messages.part}
          options={IMAGE_LAYOUTS.filter((each) => each !== 'stop' || lessonStop !== undefined)}
          chosen={layout}
          labelOf={(each) => messages.parts[each]}
          onChoose={setLayout}
        />
        <RadioGroup
          legend={messages.theme}
          options={THEMES}
          chosen={theme}
          labelOf={(each) => allMessages.chrome.themes[each]}
          onChoose={setTheme}
        />
        <RadioGroup
          legend={messages.size}
          options={WIDTHS}
          chosen={outputWidth}
          labelOf={(each) => (displayList === undefined ? String(each) : messages.pixels(each, heightAt(each)))}
          onChoose={setOutputWidth}
        />
        {hasLog && (
          <RangeFields
            text={typedRange}
            newest={newest}
            error={isValid ? undefined : rangeErrors[range]}
            onChange={setTypedRange}
          />
        )}
      </div>
      {displayList !== undefined && (
        <ExportButtons
          displayList={displayList}
          isStale={captured?.options !== options}
          outputWidth={outputWidth}
          name={`${layout}-${timeForFileName(page.run.playhead())}`}
        />
      )}
      <FrameDownloadNote />
    </Dialog>
  );
}

function themeOf({ dataset }: HTMLElement): ImageTheme {
  if (dataset.stage === 'black') return 'black';
  return dataset.theme === 'dark' ? 'dark' : 'light';
}

function timeForFileName(time: number): string {
  return `${formatClock(time).replace(/\..*/, '').replace(':', 'm')}s`;
}

function Preview({ displayList }: { readonly displayList: DisplayList | undefined }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const pixelRatio = usePixelRatio();
  const restoredContexts = useRestoredContexts();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a restored context is blank
  useEffect(() => {
    const { current } = canvas;
    if (current !== null && displayList !== undefined)
      rasterize(current, displayList, Math.round(current.clientWidth * pixelRatio));
  }, [displayList, pixelRatio, restoredContexts]);
  return (
    <div className={styles.frame}>
      <canvas
        ref={canvas}
        className={styles.preview}
        role="img"
        aria-label={displayList?.title}
        style={displayList && { aspectRatio: `${displayList.width} / ${displayList.height}` }}
      />
    </div>
  );
}

interface RadioGroupProps<T> {
  readonly legend: string;
  readonly options: readonly T[];
  readonly chosen: T;
  readonly labelOf: (option: T) => ReactNode;
  readonly onChoose: (option: T) => void;
}

function RadioGroup<T extends string | number>({ legend, options, chosen, labelOf, onChoose }: RadioGroupProps<T>) {
  return (
    <fieldset className={styles.choice}>
      <legend>{legend}</legend>
      {options.map((option) => (
        <label className={controls.choice} key={option}>
          <input type="radio" name={legend} checked={option === chosen} onChange={() => onChoose(option)} />
          {labelOf(option)}
        </label>
      ))}
    </fieldset>
  );
}

interface ExportButtonsProps {
  readonly displayList: DisplayList;
  /** The picture was taken with other options, so it must not be saved. */
  readonly isStale: boolean;
  readonly outputWidth: number;
  /** The file name without its extension. */
  readonly name: string;
}

function ExportButtons({ displayList, isStale, outputWidth, name }: ExportButtonsProps) {
  const messages = useMessages().imageExport;
  const [outcome, setOutcome] = useState<'copied' | 'failed'>();
  const file = (type: ImageType) => toImageFile(displayList, type, outputWidth);
  const attempt = (work: () => Promise<'copied' | undefined>) => () => void work().then(setOutcome, () => setOutcome('failed'));
  const copy = attempt(async () => {
    // Safari requires the promise to be passed unawaited.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': file('png') })]);
    return 'copied';
  });
  const savePng = attempt(async () => downloadBlob(`${name}.png`, await file('png')));
  const saveSvg = attempt(async () => downloadBlob(`${name}.svg`, await file('svg')));
  return (
    <DialogActions>
      <p role="status">{outcome === 'failed' ? messages.failed : messages.svgNote}</p>
      {'ClipboardItem' in window && 'clipboard' in navigator && (
        <Button disabled={isStale} onClick={copy}>
          {outcome === 'copied' ? messages.copied : messages.copy}
        </Button>
      )}
      <Button disabled={isStale} onClick={saveSvg}>
        {messages.svg}
      </Button>
      <Button kind="primary" disabled={isStale} onClick={savePng}>
        {messages.png}
      </Button>
    </DialogActions>
  );
}
