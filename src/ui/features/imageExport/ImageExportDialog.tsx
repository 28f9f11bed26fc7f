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
import { DisclosureContext, useDisclosure } from '../../core/disclosureContext.tsx';
import { downloadBlob } from '../../core/files/downloadFile.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { useLanguage, useRun } from '../../core/hooks.ts';
import { usePixelRatio, useRestoredContexts } from '../../core/size/useCanvasSize.ts';
import { DrawnContext } from '../../core/views/drawnContext.ts';
import { IMAGE_LAYOUTS, type ImageLayout } from './ExportLayout.tsx';
import { freezeRun } from './freezeRun.ts';
import styles from './ImageExportDialog.module.css';
import { defaultRange, lastExportable, MAX_INDEXES, parseRange } from './logRange.ts';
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
  const run = useRun();
  const [frozenRun] = useState(() => freezeRun(run, app.runs.getState().activity.type === 'lesson'));
  const [shown] = useState(app.pageState.getState());
  const [disclosure] = useState(useDisclosure());
  const [arranged] = useState(app.arrangement.getState());
  const { drawn } = arranged;
  const { lessonStop, showsProgress } = shown;
  // An image has no console, so a stop's log gets its room.
  const [stopDrawn] = useState(() => {
    const { prompt: _prompt, ...parts } = drawn;
    return parts;
  });
  const language = useLanguage();
  const pageLayout = isViewShown(arranged, 'store') ? 'store' : 'whole';
  const [layout, setLayout] = useState<ImageLayout>(lessonStop ? 'stop' : pageLayout);
  const [theme, setTheme] = useState<ImageTheme>(() => themeOf(document.documentElement));
  const [outputWidth, setOutputWidth] = useState<number>(WIDTHS[0]);
  const [captured, setCaptured] = useState<{ readonly options: string; readonly displayList: DisplayList | undefined }>();
  const displayList = captured?.displayList;
  const [typedRange, setTypedRange] = useState<RangeText>();
  const hasLog = (layout === 'whole' && drawn.log) || layout === 'log';
  const newest = lastExportable(frozenRun.frame(), showsProgress);
  const initialRange = defaultRange(frozenRun.frame(), allMessages, layout === 'log' ? 'log' : 'whole', showsProgress);
  const range = hasLog && typedRange !== undefined ? parseRange(typedRange.from, typedRange.to, newest) : initialRange;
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
        <DrawnContext value={layout === 'stop' ? stopDrawn : drawn}>
          <DisclosureContext value={disclosure}>
            <OffscreenFrame
              key={options}
              run={frozenRun}
              shown={shown}
              layout={layout}
              range={range}
              theme={theme}
              language={language}
              onCaptured={(displayList) => setCaptured({ options, displayList })}
            />
          </DisclosureContext>
        </DrawnContext>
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
            text={typedRange ?? { from: String(initialRange.first), to: String(initialRange.last) }}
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
          name={`${layout}-${timeForFileName(frozenRun.playhead())}`}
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
