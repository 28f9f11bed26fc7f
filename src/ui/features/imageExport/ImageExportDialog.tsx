/** The image export dialog: previews the current state as an image for a slide, then saves it as PNG or SVG, or copies it. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { pictureWords } from '../../../i18n/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHead } from '../../components/DialogHeader.tsx';
import { useRun, useSettings } from '../../core/hooks.ts';
import { save } from '../../core/stores/download.ts';
import { formatClock } from '../../components/format/formatTime.ts';
import type { Picture } from './displayList.ts';
import { embedded } from './fetchFonts.ts';
import styles from './ImageExportDialog.module.css';
import { drawOn, toPng } from './png.ts';
import { type PictureTheme, Room } from './OffscreenFrame.tsx';
import { type PageParts, PICTURE_PARTS, type PicturePart } from './ExportLayout.tsx';
import { stillOf } from './freezeRun.ts';
import { toSvg } from './svg.ts';

const THEMES: readonly PictureTheme[] = ['light', 'dark', 'black'];
/** Image widths in px: for a projector, a high-resolution screen, and print. */
const WIDTHS = [1920, 2560, 3840] as const;

export function PictureDialog({ parts }: { readonly parts: PageParts }) {
  const allMessages = useWords();
  const messages = pictureWords(allMessages);
  const title = allMessages.kept.picture;
  const { arrivals } = useHouse();
  const run = useRun();
  // Frozen, because playback may continue while the dialog is open.
  const [frozenRun] = useState(() => stillOf(run));
  const language = useSettings((settings) => settings.language);
  const [part, setPart] = useState<PicturePart>('whole');
  const [theme, setTheme] = useState<PictureTheme>(() => themeOf(document.documentElement));
  const [outputWidth, setOutputWidth] = useState<number>(WIDTHS[0]);
  const [picture, setPicture] = useState<Picture>();
  const close = () => arrivals.getState().open(undefined);
  const heightAt = (width: number) => Math.round(picture === undefined ? 0 : (picture.height / picture.width) * width);
  return (
    <Dialog labelledBy="picture-title" size="page" onClose={close}>
      <DialogHead id="picture-title" title={title} close={messages.close} onClose={close} />
      <Preview picture={picture} />
      <Room
        key={`${part} ${theme} ${language}`}
        run={frozenRun}
        part={part}
        theme={theme}
        language={language}
        parts={parts}
        onTaken={setPicture}
      />
      <div className={styles.choices}>
        <RadioGroup
          legend={messages.part}
          options={PICTURE_PARTS}
          chosen={part}
          labelOf={(each) => messages.parts[each]}
          onChoose={setPart}
        />
        <RadioGroup
          legend={messages.theme}
          options={THEMES}
          chosen={theme}
          labelOf={(each) => allMessages.shell.themes[each]}
          onChoose={setTheme}
        />
        <RadioGroup
          legend={messages.size}
          options={WIDTHS}
          chosen={outputWidth}
          labelOf={(each) => (picture === undefined ? String(each) : messages.pixels(each, heightAt(each)))}
          onChoose={setOutputWidth}
        />
      </div>
      {picture !== undefined && (
        <ExportButtons picture={picture} outputWidth={outputWidth} name={`${part}-${timeForFileName(frozenRun.playhead())}`} />
      )}
    </Dialog>
  );
}

function themeOf({ dataset }: HTMLElement): PictureTheme {
  if (dataset.stage === 'black') return 'black';
  return dataset.theme === 'dark' ? 'dark' : 'light';
}

function timeForFileName(time: number): string {
  return `${formatClock(time).replace(/\..*/, '').replace(':', 'm')}s`;
}

function Preview({ picture }: { readonly picture: Picture | undefined }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const { current } = canvas;
    if (current !== null && picture !== undefined) drawOn(current, picture, Math.round(current.clientWidth * devicePixelRatio));
  }, [picture]);
  return (
    <div className={styles.frame}>
      <canvas
        ref={canvas}
        className={styles.preview}
        role="img"
        aria-label={picture?.title}
        style={picture && { aspectRatio: `${picture.width} / ${picture.height}` }}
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
        <label key={option}>
          <input type="radio" name={legend} checked={option === chosen} onChange={() => onChoose(option)} />
          {labelOf(option)}
        </label>
      ))}
    </fieldset>
  );
}

interface ExportButtonsProps {
  readonly picture: Picture;
  readonly outputWidth: number;
  /** The file name without its extension. */
  readonly name: string;
}

function ExportButtons({ picture, outputWidth, name }: ExportButtonsProps) {
  const messages = pictureWords(useWords());
  const [outcome, setOutcome] = useState<'copied' | 'failed'>();
  const png = () => {
    const canvas = document.createElement('canvas');
    drawOn(canvas, picture, outputWidth);
    return toPng(canvas);
  };
  const attempt = (work: () => Promise<'copied' | undefined>) => () => void work().then(setOutcome, () => setOutcome('failed'));
  const copy = attempt(async () => {
    // Safari requires the promise to be passed unawaited.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png() })]);
    return 'copied';
  });
  const savePng = attempt(async () => save(`${name}.png`, await png()));
  const saveSvg = attempt(async () =>
    save(`${name}.svg`, new Blob([toSvg(picture, await embedded(), outputWidth)], { type: 'image/svg+xml' })),
  );
  return (
    <footer className={styles.foot}>
      <p className={styles.note} role="status">
        {outcome === 'failed' ? messages.failed : messages.svgNote}
      </p>
      {'ClipboardItem' in window && (
        <button type="button" className={controls.button} onClick={copy}>
          {outcome === 'copied' ? messages.copied : messages.copy}
        </button>
      )}
      <button type="button" className={controls.button} onClick={saveSvg}>
        {messages.svg}
      </button>
      <button type="button" className={controls.button} data-kind="primary" onClick={savePng}>
        {messages.png}
      </button>
    </footer>
  );
}
